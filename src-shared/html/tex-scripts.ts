/** KaTeX reads a prime, and a raised or lowered character such as `²` or `₁`, as a script of what stands before it. */

const raised = '²³¹\\u02b0-\\u02b8\\u02e1-\\u02e3\\u1d2c-\\u1d61\\u1d9c-\\u1dbf\\u2070-\\u207f'
const lowered = '\\u1d62-\\u1d6a\\u2080-\\u209c\\u2c7c'

const script = new RegExp(`'+|[${raised}]+|([${lowered}]+)`, 'g')
/** With the end of what may be a script before them. */
const scriptsInRow = new RegExp(`(\\} *|[_^][a-zA-Z\\d])?(['${raised}${lowered}]+)`, 'g')
const scriptSign = new RegExp(`^['${raised}${lowered}]$`)

/** Such a sign needs braces to have scripts of its own. */
export const isScriptSign = (tex: string): boolean => scriptSign.test(tex)

/** Gives a second script on one side an empty base. KaTeX would refuse the formula, or draw only the last of them. */
export function separateScripts(tex: string): string {
  return tex.replace(scriptsInRow, (_, before: string | undefined, signs: string) => {
    const taken = new Set(before === undefined ? [] : ['above', 'below'])
    const separated = signs.replace(script, (each, low: string | undefined) => {
      const side = low === undefined ? 'above' : 'below'
      const isSecond = taken.has(side)
      if (isSecond) taken.clear()
      taken.add(side)
      return isSecond ? `{}${each}` : each
    })
    return (before ?? '') + separated
  })
}

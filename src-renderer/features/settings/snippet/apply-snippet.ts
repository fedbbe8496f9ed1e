/** Applies the user's CSS to this window. Loaded only once there is some. */
import { withoutLoads } from './local-css.ts'
import { isSnippetPaused, snippet } from './stored-snippet.ts'
import { isWayToSettingsOpen } from './way-to-settings.ts'

/** The window has settled this long after a change, a click or a resize, in ms. */
const settleMs = 400

/** `onTurnedOff` is called when the snippet has hidden the way to Settings. */
export function applySnippet(onTurnedOff: () => void): void {
  const sheet = new CSSStyleSheet({ media: 'screen' })
  document.adoptedStyleSheets.push(sheet)
  let timer: ReturnType<typeof setTimeout> | undefined

  const check = (): void => {
    if (isWayToSettingsOpen()) return
    // A menu may cover the way too.
    sheet.disabled = true
    const isToBlame = isWayToSettingsOpen()
    sheet.disabled = false
    if (!isToBlame) return
    snippet.merge({ isOn: false })
    onTurnedOff()
  }
  const checkSoon = (): void => {
    clearTimeout(timer)
    if (sheet.cssRules.length > 0) timer = setTimeout(check, settleMs)
  }
  const apply = (): void => {
    const { css, isOn } = snippet.get()
    sheet.replaceSync(isOn && !isSnippetPaused.get() ? withoutLoads(css) : '')
    preferVariables(sheet.cssRules)
    // Editors measure their text again at this event.
    dispatchEvent(new Event('resize'))
  }

  // What a snippet hides depends on the window's size, and on the pane that is shown.
  addEventListener('resize', checkSoon)
  addEventListener('pointerup', checkSoon, { capture: true })
  snippet.subscribe(apply)
  isSnippetPaused.subscribe(apply)
  apply()
}

/** A variable that is set on `:root` would else lose to the more specific rules of a theme, an accent or a font. */
function preferVariables(rules: CSSRuleList): void {
  for (const rule of rules) {
    // Declarations inside a nested `@media`, or behind a nested rule, are a rule of their own. A keyframe ignores important ones.
    if ('style' in rule && !(rule instanceof CSSKeyframeRule)) {
      const style = rule.style as CSSStyleDeclaration
      for (const name of [...style].filter((each) => each.startsWith('--')))
        style.setProperty(name, style.getPropertyValue(name), 'important')
    }
    if ('cssRules' in rule) preferVariables(rule.cssRules as CSSRuleList)
  }
}

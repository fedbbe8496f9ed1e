import { useLayoutEffect, useRef } from 'react'
import type { ListedTask } from '../../../src-shared/ipc/daily.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { parseOnce } from '../../../src-shared/markdown/parse.ts'
import { markupOf } from '../../../src-shared/markdown/plain-text.ts'
import { renderMath } from '../../editor/preview/render-math.ts'
import { element } from '../../markdown/element.ts'
import { escapeBidi } from '../../ui/bidi.ts'

/** A task's plain words, with their formulas drawn. They stand in a button, which can hold no links. */
export function TaskWords({
  task: { words, markdown },
}: {
  readonly task: Pick<ListedTask, 'words' | 'markdown'>
}) {
  return markdown.includes('$') ? (
    <WithFormulas markdown={markdown} />
  ) : (
    <span>{escapeBidi(words)}</span>
  )
}

function WithFormulas({ markdown }: { readonly markdown: string }) {
  const box = useRef<HTMLSpanElement>(null)
  useLayoutEffect(() => box.current?.replaceChildren(...partsOf(markdown)), [markdown])
  return <span ref={box} />
}

function partsOf(markdown: string): readonly (Node | string)[] {
  // With its box in front, the line cannot be read as a heading or a list.
  const line = `- [ ] ${markdown}`
  const parse = parseOnce()
  const markup = markupOf(line, parse)
  const plainUpTo = (end: number): string =>
    applyEdits(
      line.slice(0, end),
      markup.filter(({ to }) => to <= end),
    )
  const parts: (Node | string)[] = []
  let taken = 0
  parse(line).iterate({
    enter: ({ name, from, to }) => {
      if (name !== 'MathText') return
      const formula = element('span')
      void renderMath(formula, line.slice(from, to), false)
      parts.push(escapeBidi(plainUpTo(from).slice(taken)), formula)
      taken = plainUpTo(to).length
    },
  })
  return [...parts, escapeBidi(plainUpTo(line.length).slice(taken))]
}

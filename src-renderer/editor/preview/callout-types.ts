import { type IconName, icon } from './icons.ts'

/** Obsidian's kinds of callout, with their other names. The colors are in markdown.css. */
const kinds = {
  note: { icon: 'pencil', aliases: [] },
  abstract: { icon: 'clipboard', aliases: ['summary', 'tldr'] },
  info: { icon: 'info', aliases: [] },
  todo: { icon: 'circleCheck', aliases: [] },
  tip: { icon: 'flame', aliases: ['hint', 'important'] },
  success: { icon: 'check', aliases: ['check', 'done'] },
  question: { icon: 'question', aliases: ['help', 'faq'] },
  warning: { icon: 'warning', aliases: ['caution', 'attention'] },
  failure: { icon: 'cross', aliases: ['fail', 'missing'] },
  danger: { icon: 'zap', aliases: ['error'] },
  bug: { icon: 'bug', aliases: [] },
  example: { icon: 'list', aliases: [] },
  quote: { icon: 'quote', aliases: ['cite'] },
} as const satisfies Record<string, { icon: IconName; aliases: readonly string[] }>

export type CalloutKind = keyof typeof kinds

const byName = new Map(
  Object.entries(kinds).flatMap(([kind, { aliases }]) =>
    [kind, ...aliases].map((name) => [name, kind as CalloutKind]),
  ),
)

/** An unknown type looks like a note. `title` stands in for a missing one. */
export function calloutStyle(type: string): { readonly kind: CalloutKind; readonly title: string } {
  const name = type.trim().toLowerCase()
  return { kind: byName.get(name) ?? 'note', title: name.charAt(0).toUpperCase() + name.slice(1) }
}

export function calloutIcon(kind: CalloutKind): SVGElement {
  return icon(kinds[kind].icon)
}

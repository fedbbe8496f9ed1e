/** Completes names, aliases, attachments, headings and blocks after `[[`, and tags after `#`. */

import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  completionStatus,
  pickedCompletion,
  startCompletion,
} from '@codemirror/autocomplete'
import { syntaxTree } from '@codemirror/language'
import { EditorState, type Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import { filePathLengthMax } from '../../../src-shared/files/file.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { paragraphLengthMax } from '../../../src-shared/ipc/links.ts'
import { followChain, paragraphsOf } from '../../../src-shared/links/anchors.ts'
import { isInlineTag } from '../../../src-shared/links/inline-tags.ts'
import { labelSource } from '../../../src-shared/links/link-spelling.ts'
import { nameRanker, pathRank, searchForm } from '../../../src-shared/links/name-ranking.ts'
import { blockIdsOf, headingsOf } from '../../../src-shared/markdown/structure.ts'
import { isInside } from '../../../src-shared/markdown/syntax-nodes.ts'
import { wikiSpelling } from '../../../src-shared/markdown/wiki-spelling.ts'
import { plainLine } from '../../../src-shared/notes/title.ts'
import { errorMessageOf, unlessLost, type WindowBridge } from '../../bridge/bridge.ts'
import { askAgainOnChange } from '../../editor/completion.tsx'
import { acceptingEarly } from '../../editor/early-accept.ts'
import { isInCard, noteOf } from '../../session/note-of.ts'
import { randomHex } from '../../session/sessions.ts'
import type { Notices } from '../../ui/announce.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import type { LinkStore } from './link-store.ts'

const optionsMax = 50
/** How much of a paragraph its option shows. */
const labelLengthMax = 90
const unfinishedLink = /\[\[[^[\]|\n]*/

interface Ports {
  readonly bridge: WindowBridge
  readonly store: LinkStore
  readonly notices: Notices
}

export function linkCompletion(ports: Ports): Extension {
  const complete = async (context: CompletionContext): Promise<CompletionResult | null> => {
    if (context.state.readOnly || isIn(context.state, context.pos, /Code|Math|HTMLBlock/))
      return null
    return (await completeLink(ports, context)) ?? completeTag(ports, context)
  }
  const autocomplete = async (context: CompletionContext): Promise<CompletionResult | null> => {
    askAgainOnChange(context)
    return (await complete(context).catch(unlessLost)) ?? null
  }
  const data = [{ autocomplete }]
  // A source that is always there would cost every key a second update.
  const source = EditorState.languageData.of((state, at) =>
    /\[\[[^\]\n]*$|#\S*$/.test(state.sliceDoc(Math.max(0, at - 250), at)) ? data : [],
  )
  // Not for tags: Enter after one that is typed in full is a line break.
  const early = acceptingEarly((context) =>
    context.matchBefore(unfinishedLink) === null ? null : autocomplete(context),
  )
  return [source, reopening, early]
}

/** CodeMirror opens the menu only for typed text. Deleting in a link's target opens it too. */
const reopening = EditorView.updateListener.of(({ view, state, transactions }) => {
  const isDeleted = transactions.some((each) => each.isUserEvent('delete.backward'))
  if (!isDeleted || completionStatus(state) !== null) return
  const { head } = state.selection.main
  if (/\[\[[^[\]|\n]*$/.test(state.sliceDoc(Math.max(0, head - 250), head))) startCompletion(view)
})

async function completeLink(ports: Ports, context: CompletionContext) {
  const typed = context.matchBefore(unfinishedLink)
  if (typed === null) return null
  const [, name = '', mark, part = ''] = /^\[\[([^#]*?)(?:(#\^|\^|#)(.*))?$/.exec(typed.text) ?? []
  const from = typed.from + '[['.length
  const note = noteOf(context.state)
  if (mark === undefined)
    return result(from, await nameOptions(ports, name, isInCard(context.state) ? null : note))
  const target = name === '' ? note : (await ports.store.resolve(note, { form: 'wiki', name }))?.id
  if (!target || (target === note && isInCard(context.state))) return null
  const text =
    target === note
      ? context.state.doc.toString()
      : await ports.bridge.call('links/text', { id: target })
  if (text === null) return null
  const above = mark === '#' ? part.slice(0, part.lastIndexOf('#') + 1) : ''
  const options =
    mark === '#'
      ? headingOptions(text, `${name}#${above}`)
      : blockOptions(ports, { id: target, name, text, typed: typed.text })
  return result(from, rankOptions(options, part.slice(above.length)))
}

async function nameOptions({ bridge }: Ports, query: string, from: NoteId | null) {
  const request = { query, limit: optionsMax, ...(from === null ? {} : { from }) }
  const [matches, files] = await Promise.all([
    bridge.call('links/names', request),
    bridge.call('files/names', { query: query.slice(0, filePathLengthMax), from }),
  ])
  const notes = matches
    .filter(({ id, title }) => title !== '' && (query !== '' || id !== from))
    .map(({ title, notebook, alias, link }): Completion => {
      // A link shows its target, which need not be the title.
      const isTitle = link === title || link.endsWith(`/${title}`)
      const detail = [alias === null ? null : title, notebook].filter((each) => each !== null)
      // Notes with one name and notebook differ only in their links' numbers.
      const numbered = title + (/ \(\d+\)$/.exec(link)?.[0] ?? '')
      return {
        label: escapeBidi(alias ?? (link.endsWith(numbered) ? numbered : title)),
        detail: escapeBidi(detail.join(' · ')),
        apply: inserting(link, alias ?? (isTitle ? null : title)),
      }
    })
  const name = query.trim()
  const options = withFiles(notes, files, name)
  const isFile = files.some((file) => searchForm(file.name) === searchForm(name))
  if (name === '' || isFile || matches.some(({ isExact }) => isExact)) return options
  return [
    ...options,
    { label: escapeBidi(name), detail: t('New note'), apply: inserting(name, null) },
  ]
}

/** Attachments follow the last note that has the typed words, before those that only have their letters. */
function withFiles(
  notes: readonly Completion[],
  files: readonly { readonly path: string; readonly name: string }[],
  query: string,
): Completion[] {
  const rankOf = nameRanker(query)
  const at = notes.findLastIndex(({ label }) => (rankOf(searchForm(label)) ?? 0) < pathRank) + 1
  const options = files.map(({ path, name }) => ({
    label: escapeBidi(fileNameOf(path)),
    detail: escapeBidi(folderOf(path)),
    apply: inserting(name, null),
  }))
  return notes.toSpliced(at, 0, ...options)
}

function headingOptions(text: string, start: string): Completion[] {
  const headings = headingsOf(text)
  const resolveChain = (chain: string) => followChain(headings, chain)?.at(-1)?.index
  const spell = (heading: string): string => {
    const plain = wikiSpelling(heading).replace(/^\^+/, '')
    // Beside `C`, only its number sign leads to `C#`.
    return /^[^|[\]^]*#[^|[\]^]*$/.test(heading) && resolveChain(plain) !== resolveChain(heading)
      ? heading
      : plain
  }
  return headings
    .filter((heading) => wikiSpelling(heading.text) !== '')
    .map(({ text: heading, level }) => ({
      label: escapeBidi(heading),
      detail: `H${level}`,
      apply: inserting(start + spell(heading), null),
    }))
}

interface Blocks {
  readonly id: NoteId
  readonly name: string
  readonly text: string
  /** The unfinished link, whose own paragraph is not offered. */
  readonly typed: string
}

function blockOptions({ bridge, notices }: Ports, { id, name, text, typed }: Blocks): Completion[] {
  const labelOf = (source: string) =>
    escapeBidi(plainLine(source.slice(0, 4 * labelLengthMax)).slice(0, labelLengthMax))
  const named = blockIdsOf(text).map(({ id: block, block: { from, to } }) => ({
    label: labelOf(text.slice(from, to).replace(`^${block}`, '')) || block,
    detail: `^${block}`,
    apply: inserting(`${name}#^${block}`, null),
  }))
  const others = paragraphsOf(text)
    .filter(({ source }) => source.length <= paragraphLengthMax && !source.includes(typed))
    .map(({ source: paragraph }): Completion => {
      const apply: Apply = (...where) => {
        const block = randomHex(3)
        inserting(`${name}#^${block}`, null)(...where)
        void errorMessageOf(bridge.call('links/name-block', { id, paragraph, block })).then(
          notices.report,
        )
      }
      return { label: labelOf(paragraph), apply }
    })
  return [...named, ...others.filter(({ label }) => label !== '')]
}

type Apply = (view: EditorView, completion: Completion, from: number, to: number) => void

/** Writes the target, keeps the heading and label of a link that is being edited, and leaves the cursor behind the link. */
function inserting(target: string, label: string | null): Apply {
  return (view, completion, from, to) => {
    const { state } = view
    const following = state.sliceDoc(to, state.doc.lineAt(to).to)
    const ending = target.includes('#')
      ? /^[^[\]|]*?(\\?\|[^[\]]*)?\]\]/
      : /^[^[\]|#]*?((?:\\?\||#)[^[\]]*)?\]\]/
    const [replaced = '', suffix = ''] = ending.exec(following) ?? []
    const bar = isIn(state, from, /^Table$/) ? '\\|' : '|'
    const displayText =
      label === null || suffix.includes('|') ? '' : bar + labelSource('wiki', label)
    const insert = `${target}${suffix}${displayText}]]`
    view.dispatch({
      changes: { from, to: to + replaced.length, insert },
      selection: { anchor: from + insert.length },
      annotations: pickedCompletion.of(completion),
      userEvent: 'input.complete',
      scrollIntoView: true,
    })
  }
}

async function completeTag({ bridge }: Ports, context: CompletionContext) {
  const line = context.state.doc.lineAt(context.pos)
  const before = context.state.sliceDoc(Math.max(line.from, context.pos - 200), context.pos)
  const typed = /(?:^|\s)#([^\s#]*)$/.exec(before)?.[1]
  if (typed === undefined || isIn(context.state, context.pos, /FrontMatter|Link|URL/)) return null
  // A number sign alone at the start of a line is about to become a heading.
  if (typed === '' && !context.explicit && /^[\s>]*#$/.test(before)) return null
  if (typed !== '' && !isInlineTag(`${typed}x`)) return null
  const tags = await bridge.call('links/tags', { dataNotes: true })
  const options = tags
    // The index may have read the unfinished word as a tag.
    .filter(({ tag, count }) => isInlineTag(tag) && (tag !== typed || count > 1))
    .toSorted((a, b) => b.count - a.count)
    .map(({ tag, count }) => ({ label: tag, detail: String(count), apply: `${tag} ` }))
  // Enter must not turn a finished tag into a longer or a similar one.
  const fitting = rankOptions(options, typed).filter(({ label }) =>
    searchForm(label).includes(searchForm(typed)),
  )
  return fitting[0]?.label === typed ? null : result(context.pos - typed.length, fitting)
}

function rankOptions(options: readonly Completion[], query: string): Completion[] {
  if (query.trim() === '') return options.slice(0, optionsMax)
  const rankOf = nameRanker(query)
  return options
    .flatMap((option) => {
      const rank =
        rankOf(searchForm(`${option.label}`)) ?? (option.detail?.startsWith(`^${query}`) ? 0 : null)
      return rank === null ? [] : { option, rank }
    })
    .sort((a, b) => a.rank - b.rank)
    .slice(0, optionsMax)
    .map(({ option }) => option)
}

function result(from: number, options: readonly Completion[]): CompletionResult | null {
  return options.length === 0 ? null : { from, options, filter: false }
}

export function isIn(state: EditorState, at: number, names: RegExp): boolean {
  return isInside(syntaxTree(state).resolveInner(at, -1), names)
}

import { expect, test } from 'vitest'
import {
  type NamedCommand,
  rankCommands,
  recentCommandsMax,
  withRecent,
} from '../../../src-renderer/features/switcher/command-ranking.ts'
import { commands } from '../../../src-shared/ipc/commands.ts'

type Changes = Readonly<Record<string, Partial<NamedCommand>>>

/** The labels of the app's own commands, as the palette lists them. */
function listed(typed: string, recent: readonly string[] = [], changes: Changes = {}): string[] {
  const named = commands.map(({ id, label }) => {
    return { id, label, otherNames: [], keywords: [], blocked: null, ...changes[id] }
  })
  return rankCommands(named, typed, recent).map(({ label }) => label)
}

const blocked = { blocked: 'Open a note first.' }

test('“link” lists the whole name, then the word, then the inside of a word', () => {
  expect(listed('link')).toEqual([
    'Link',
    'Copy link to this note',
    'Open the link at the cursor',
    'Show or hide backlinks',
  ])
})

test('the start of a name comes before a later word', () => {
  expect(listed('sort').slice(-1)).toEqual(['Reverse the sort order'])
  expect(listed('dup')[0]).toBe('Duplicate')
  expect(listed('open').at(-1)).toBe('Reopen closed tab')
})

test('every command is first for its own name, with or without the ellipsis, whatever was used last', () => {
  const others = commands.map(({ id }) => id).reverse()
  for (const { label } of commands) {
    for (const typed of [label, label.replace('…', ''), ` ${label.replace('…', '...')} `])
      expect(listed(typed.toUpperCase(), others)[0]).toBe(label)
  }
})

test('words match in any order, without accents, and with a straight apostrophe', () => {
  expect(listed('note new')[0]).toBe('New note')
  expect(listed("today's")).toEqual(['Today’s note'])
  expect(listed('loschen', [], { 'note.purge': { label: 'Löschen…' } })).toEqual(['Löschen…'])
})

test('letters that are only scattered over a name find nothing, so that a note’s title can be typed', () => {
  expect(listed('plan')).toEqual([])
  expect(listed('…')).toEqual([])
})

test('a keyword ranks behind every name, and the English name behind an equal label', () => {
  expect(listed('mode', [], { 'note.new': { keywords: ['mode'] } }).at(-1)).toBe('New note')
  const changes = {
    'format.bold': { label: 'Fett', otherNames: ['Code'] },
    'format.code-block': { label: 'Codeblock' },
  }
  expect(listed('code', [], changes)).toEqual(['Code', 'Fett', 'Codeblock'])
})

test('recent use decides only between equal matches', () => {
  expect(listed('link', ['go.backlinks', 'link.follow'])).toEqual([
    'Link',
    'Open the link at the cursor',
    'Copy link to this note',
    'Show or hide backlinks',
  ])
})

test('with nothing typed, recent commands come first, the others keep their order, and those that cannot apply come last', () => {
  const recent = ['go.graph', 'note.pin', 'gone.since', 'go.tasks']
  const labels = listed(' ', recent, { 'note.pin': blocked, 'template.new': blocked })
  expect(labels.slice(0, 4)).toEqual([
    'Graph of all notes',
    'Show tasks',
    'New note',
    'New drawing',
  ])
  expect(labels.slice(-2)).toEqual(['Pin or unpin', 'New note from a template…'])
  expect(labels).toHaveLength(commands.length)
})

test('a match that cannot apply comes last, however good it is', () => {
  expect(listed('link', [], { 'format.link': blocked }).at(-1)).toBe('Link')
})

test('a used command moves to the front once, and the oldest leaves a full list', () => {
  const full = Array.from({ length: recentCommandsMax }, (_, at) => `command ${at}`)
  expect(withRecent(full, 'command 2')).toEqual(['command 2', ...full.toSpliced(2, 1)])
  expect(withRecent(full, 'another')).toEqual(['another', ...full.slice(0, -1)])
})

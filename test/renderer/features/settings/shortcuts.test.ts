import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { groupTitles, shortcutTable } from '../../../../src-renderer/commands/shortcut-table.ts'
import { assignKeys } from '../../../../src-renderer/features/settings/shortcut-changes.ts'
import { parseChanges } from '../../../../src-renderer/ui/changed-shortcuts.ts'
import { formatShortcut, isAccelerator } from '../../../../src-renderer/ui/keys.ts'

const table = shortcutTable('desktop', false)

function assign(id, keys, before = {}) {
  const shortcut = table.find((each) => each.id === id)
  if (shortcut === undefined) throw new Error(`no shortcut ${id}`)
  const result = assignKeys(table, before, shortcut, keys)
  return result.kind === 'possible'
    ? { ...result, owners: result.owners.map((each) => each.id) }
    : result
}

test('free keys are assigned, and resetting or removing leaves only what differs from the default', () => {
  const before = { 'note.pin': 'F4' }
  expect(assign('note.pin', 'F4')).toEqual({ kind: 'possible', owners: [], changes: before })
  expect(assign('note.pin', 'CmdOrCtrl+D', before)).toEqual({
    kind: 'possible',
    owners: [],
    changes: {},
  })
  expect(assign('note.pin', null, before)).toHaveProperty('changes', { 'note.pin': null })
  expect(assign('go.graph', null, { 'go.graph': 'F4' })).toHaveProperty('changes', {})
})

test('keys in use name all their owners, which lose them', () => {
  expect(assign('note.pin', 'Alt+Shift+Up')).toEqual({
    kind: 'possible',
    owners: ['editor.copy-line-up', 'table.ArrowUp'],
    changes: { 'note.pin': 'Alt+Shift+Up', 'editor.copy-line-up': null, 'table.ArrowUp': null },
  })
})

test('a reset conflicts with a command that took the keys, but not with one that shares the default', () => {
  const overrides = { 'note.pin': null, 'go.graph': 'CmdOrCtrl+D' }
  expect(assign('note.pin', 'CmdOrCtrl+D', overrides)).toEqual({
    kind: 'possible',
    owners: ['go.graph'],
    changes: {},
  })
  expect(assign('table.ArrowUp', 'Alt+Shift+Up', { 'table.ArrowUp': null })).toHaveProperty(
    'owners',
    [],
  )
})

test('keys that type or move, and standard keys, are rejected', () => {
  for (const keys of ['A', 'F', 'Shift+F', 'Enter', 'Shift+Left', 'Space']) {
    expect(assign('note.pin', keys)).toEqual({ kind: 'needs-modifier' })
  }
  expect(assign('note.pin', 'CmdOrCtrl+C')).toMatchObject({
    kind: 'fixed',
    owner: { label: 'Copy' },
  })
})

test('stored changes that are damaged fall back to the defaults', () => {
  for (const stored of [null, '', '{', 'null', '7']) expect(parseChanges(stored)).toEqual({})
  const mixed = { a: 'CmdOrCtrl+J', b: null, c: 7, d: 'Hyper+J', e: 'CmdOrCtrl+', f: '' }
  expect(parseChanges(JSON.stringify(mixed))).toEqual({ a: 'CmdOrCtrl+J', b: null })
})

test('keys that were given to linking a selection go to Link, unless that has its own', () => {
  const read = (changes) => parseChanges(JSON.stringify(changes))
  expect(read({ 'editor.link-selection': 'CmdOrCtrl+L' })).toEqual({ 'format.link': 'CmdOrCtrl+L' })
  expect(read({ 'editor.link-selection': 'F4', 'format.link': null })).toEqual({
    'format.link': 'F4',
  })
  expect(read({ 'editor.link-selection': 'F4', 'format.link': 'F7' })).toEqual({
    'format.link': 'F7',
  })
  expect(read({ 'editor.link-selection': null })).toEqual({})
})

test.each([false, true])('ids are unique and defaults can be matched (Apple: %s)', (isApple) => {
  const all = shortcutTable('browser', isApple)
  expect(new Set(all.map(({ id }) => id)).size).toBe(all.length)
  expect(all.filter(({ keys }) => keys !== null && !isAccelerator(keys))).toEqual([])
})

// After a change of the table, run this file with --update.
test('docs/shortcuts.md lists every default shortcut', async () => {
  const path = fileURLToPath(new URL('../../../../docs/shortcuts.md', import.meta.url))
  const [intro] = readFileSync(path, 'utf8').split('## Defaults')
  const cell = (id, isApple) => {
    const [desktop, browser] = (['desktop', 'browser'] as const).map((shell) => {
      const keys = shortcutTable(shell, isApple).find((each) => each.id === id)?.keys
      return keys ? `\`${formatShortcut(keys, isApple)}\`` : ''
    })
    return desktop === browser ? desktop : `${desktop} (browser: ${browser})`
  }
  const listed = table.filter(({ keys }) => keys !== null)
  const groups = new Map(
    listed.map(({ group }) => [group, listed.filter((each) => each.group === group)]),
  )
  const sections = [...groups].map(([group, shortcuts]) =>
    [
      `### ${groupTitles[group]}\n\n| Command | Windows and Linux | macOS |\n|---|---|---|\n`,
      ...shortcuts.map(
        ({ id, label }) => `| ${label} | ${cell(id, false)} | ${cell(id, true)} |\n`,
      ),
    ].join(''),
  )
  await expect(`${intro}## Defaults\n\n${sections.join('\n')}`).toMatchFileSnapshot(path)
})

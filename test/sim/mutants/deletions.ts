import type { Mutant } from './mutant.ts'

/** Bugs in deletions and renames that meet work done offline. */
export const deletionsMutants: readonly Mutant[] = [
  {
    name: 'the log purges a note that its author has not seen',
    file: 'src-main/logic/replicated/apply.ts',
    from: 'seen !== undefined && isChangedByOthers(note, client, seen)',
    to: 'false',
    tests: ['test/logic/replicated/format-2.test.ts'],
  },
  {
    name: 'a device sends its purge although it knows that the note has changed',
    file: 'src-main/logic/edits/withdrawal.ts',
    from: 'isChangedByOthers(note, client, command.seen ?? 0)',
    to: 'false',
    tests: ['test/core/notes/documents/outdated-purges.test.ts'],
  },
  {
    name: 'a move is sent without catching up',
    file: 'src-main/core/notes/documents/proposal-gate.ts',
    from: "isSoleMember(state.members) || this.#hasPassed('catchUp', noteId, retry)",
    to: 'true',
    tests: ['test/core/notes/documents/outdated-purges.test.ts'],
  },
  {
    name: 'an offline link does not rescue a deleted file',
    file: 'src-main/core/attachments/attachments.ts',
    from: '    this.purges.rescue(result.changed)\n',
    to: '',
    tests: ['test/core/attachments/rescue.test.ts'],
  },
  {
    name: 'a rename also redirects commands that knew of it',
    file: 'src-shared/notes/replicated/renaming.ts',
    from: 'rename.index > seen && ',
    to: '',
    tests: ['test/logic/replicated/format-2.test.ts'],
  },
]

import type { Mutant } from './mutant.ts'

const apply = 'src-main/logic/replicated/apply.ts'

const outbox: readonly Mutant[] = [
  {
    name: 'the outbox answers before its disk does',
    file: 'src-main/storage/outbox/outbox-writer.ts',
    from: '    await syncOrFail(this.#disk, name)\n    this.#size += frame.length',
    to: '    this.#size += frame.length',
  },
  {
    name: 'the new file of the outbox is not synced',
    file: 'src-main/storage/outbox/outbox-writer.ts',
    from: '      await syncOrFail(this.#disk, temporary)\n',
    to: '',
  },
  {
    name: 'the new name of the outbox is not synced',
    file: 'src-main/storage/outbox/outbox-writer.ts',
    from: '    await syncDirOrFail(this.#disk, this.#dir)\n  }\n\n  /** Deletes',
    to: '  }\n\n  /** Deletes',
  },
  {
    name: 'what was taken back is not gone when that is said',
    file: 'src-main/storage/outbox/logged-outbox.ts',
    from: ' || !this.#known.isAllSent(noteId)',
    to: '',
    tests: ['test/storage/outbox/crash.test.ts'],
  },
  {
    name: 'a start does not know what its outbox let go of',
    file: 'src-main/app/membership/stored-notes.ts',
    from: '  replica.learnCommitted(files.committed)\n',
    to: '',
    tests: ['test/core/notes/documents/restart-after-kill.test.ts'],
  },
  {
    name: 'an update of the outbox is made from whatever state is there',
    file: 'src-main/storage/outbox/outbox-reader.ts',
    from: 'after !== 0 && after !== before?.sequence',
    to: 'after !== 0 && before === undefined',
    tests: ['test/storage/outbox/damage.test.ts'],
  },
  {
    name: 'a part of a frame stays in the outbox',
    file: 'src-main/storage/outbox/outbox-writer.ts',
    from: '      await this.#rollBack(name)\n',
    to: '',
    tests: ['test/storage/outbox/crash.test.ts'],
  },
  {
    name: 'a command leaves before the outbox holds it',
    file: 'src-main/core/notes/documents/proposer.ts',
    from: 'this.#prepare(open.document, open.durable, retry)',
    to: 'this.#prepare(open.document, open.document.pending, retry)',
    also: [
      {
        file: 'src-main/core/notes/documents/proposer.ts',
        from: 'if (!this.#mayPropose || this.#isStopped || open.durable === null) return',
        to: 'if (!this.#mayPropose || this.#isStopped) return',
      },
    ],
    tests: ['test/core/notes/documents/proposer.test.ts'],
  },
  {
    name: 'who waits for a command is answered by another of its number',
    file: 'src-main/core/notes/documents/log-follower.ts',
    from: '    renumberWaiters(open, pending)\n',
    to: '',
    tests: ['test/core/notes/documents/stale-outbox.test.ts'],
  },
  {
    name: 'nothing is proposed again',
    file: 'src-main/core/notes/documents/proposer.ts',
    from: '    open.document = resend(open.document)\n    this.#propose(open)',
    to: '    this.#propose(open)',
  },
]

const notes: readonly Mutant[] = [
  {
    name: 'a command that was applied is applied again',
    file: apply,
    from: 'const expected = (last?.seq ?? 0) + 1',
    to: 'const expected = seq',
  },
  {
    name: 'a command may come before the one that it follows',
    file: apply,
    from: "if (seq > expected) return { kind: 'gap', expected }",
    to: "if (seq > expected + 9) return { kind: 'gap', expected }",
    tests: ['test/logic/replicated/apply.test.ts'],
  },
  {
    name: 'a change is applied to a later text than it was made for',
    file: apply,
    from: "if (command.base !== note.rev) return { kind: 'stale', rev: note.rev }",
    to: "if (command.base > note.rev) return { kind: 'stale', rev: note.rev }",
    tests: ['test/logic/replicated/apply.test.ts'],
  },
  {
    name: 'a command in the queue is based one revision too early',
    file: 'src-main/logic/edits/queue.ts',
    from: 'if (raisesRev(command)) base++',
    to: 'if (raisesRev(command) && base === pending.base) base++',
    tests: ['test/logic/edits/document.test.ts', 'test/logic/edits/document-sync.test.ts'],
  },
  {
    name: 'the queue is not mapped over what others wrote',
    file: 'src-main/logic/edits/mapping.ts',
    from: 'local: map(mine, theirs, isMineFirst)',
    to: 'local: map(mine, theirs, !isMineFirst)',
    tests: [
      'test/logic/edits/document.test.ts',
      'test/logic/edits/document-sync.test.ts',
      'test/sim/editing.test.ts',
    ],
  },
  {
    name: 'what was made apart is mapped letter by letter',
    file: 'src-main/logic/edits/merge-offline.ts',
    from: '    end = to + 1\n',
    to: '    end = at\n',
    tests: ['test/sim/editing.test.ts'],
  },
  {
    name: 'a merge on its way meets the next change letter by letter',
    file: 'src-main/logic/edits/revision-walk.ts',
    from: 'offlineUpTo: Math.max(offlineUpTo, document.offlineUpTo)',
    to: 'offlineUpTo',
    tests: ['test/sim/editing.test.ts'],
  },
  {
    name: 'equal lines of two different new entries are kept once',
    file: 'src-shared/merging/combine-additions.ts',
    from: '!isVersion) lead = item.name',
    to: '!isVersion) lead = -1',
    tests: ['test/shared/merging/merge.test.ts'],
  },
  {
    name: 'two words for one are written one after the other',
    file: 'src-shared/merging/merge-words.ts',
    from: '    marksAndWords(old, group, committed, ours)\n',
    to: '    marksAndWords(old, group, committed, ours) ??\n    [...committed, ...ours]\n',
    tests: ['test/sim/editing.test.ts'],
  },
  {
    name: 'the first command after a start does not wait alone',
    file: 'src-main/logic/edits/sending.ts',
    from: 'const limit = mayPipeline ? inFlight : 1',
    to: 'const limit = mayPipeline ? inFlight : inFlight',
    tests: ['test/logic/edits/document.test.ts', 'test/logic/edits/document-sync.test.ts'],
  },
  {
    name: 'a part of a long command may be missing',
    file: 'src-main/logic/replicated/apply-entry.ts',
    from: '  if (part.part > storedParts + 1) return skipPart(part)\n',
    to: '',
    tests: ['test/logic/replicated/apply-entry.test.ts'],
  },
  {
    name: 'a snapshot forgets how far a device was counted',
    file: 'src-main/logic/replicated/snapshot-codec.ts',
    from: 'const seqs = Object.fromEntries(clients)',
    to: 'const seqs = Object.fromEntries(clients.slice(-2))',
  },
  {
    name: 'parts of two long commands are joined where they are as many',
    file: 'src-main/logic/replicated/apply-entry.ts',
    from: 'series?.series === part.series && series.of === part.of',
    to: 'series?.of === part.of',
    tests: ['test/logic/replicated/apply-entry.test.ts'],
  },
  {
    name: 'a wish takes the place of the one before it, whatever it is for',
    file: 'src-main/logic/edits/queue.ts',
    from: "last.kind === 'note.title' && command.kind === 'note.title' && command.before === last.title",
    to: 'last.kind === command.kind',
    tests: ['test/logic/edits/queue.test.ts'],
  },
  {
    name: 'a note whose creation has left is purged on its own device alone',
    file: 'src-main/logic/edits/metadata-edits.ts',
    from: ' && pending.sentCount === 0',
    to: '',
    tests: ['test/logic/edits/queue.test.ts'],
  },
]

export const notesMutants: readonly Mutant[] = [...outbox, ...notes]

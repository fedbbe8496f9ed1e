import type { Mutant } from './mutant.ts'

const contents = 'src-main/storage/contents/contents.ts'
const apply = 'src-main/logic/replicated/files/apply.ts'
const naming = 'src-main/core/attachments/pending/naming.ts'
const carried = 'src-main/core/attachments/carried'
const carrying = ['test/core/attachments/carried/carrying.test.ts']

/** Bugs in how pictures and attachments are kept, named and deleted. */
export const filesMutants: readonly Mutant[] = [
  {
    name: 'a file is called safe before its bytes are synced',
    file: contents,
    from: '    await this.#awaitSync(syncOrFail(this.#disk, temporary))\n',
    to: '',
    tests: ['test/storage/contents/contents.test.ts'],
  },
  {
    name: 'fetching takes the reserve',
    file: 'src-main/storage/disk/room.ts',
    from: 'space.free - kept - ',
    to: 'space.free - 0 * kept - ',
    tests: ['test/storage/disk/room.test.ts'],
  },
  {
    name: 'the name of a content is not synced',
    file: contents,
    from: '    await this.#awaitSync(syncDirOrFail(this.#disk, contentsDir))\n',
    to: '',
    tests: ['test/storage/contents/contents.test.ts'],
  },
  {
    name: 'what was cut off is left for the next addition',
    file: contents,
    from: '      names.push(decodeName(name))\n',
    to: '      names.push(decodeName(name))\n      continue\n',
    tests: ['test/storage/contents/contents.test.ts'],
  },
  {
    name: 'bytes go while somebody gives them a name',
    file: contents,
    from: '    if (this.#pins.has(hash)) return\n',
    to: '',
    tests: ['test/storage/contents/contents.test.ts'],
  },
  {
    name: 'what another device sends is not compared with its hash',
    file: 'src-main/storage/contents/incoming-content.ts',
    from: ' || this.#file.hash() !== hash',
    to: '',
    tests: ['test/storage/contents/contents.test.ts'],
  },
  {
    name: 'bytes go though another name has them',
    file: 'src-main/core/attachments/purges.ts',
    from: '    for (const { hash } of this.#named()) this.#purged.delete(hash)\n    for (const hash of this.#purged) {',
    to: '    for (const hash of this.#purged) {',
    tests: ['test/core/attachments/devices.test.ts'],
  },
  {
    name: 'a name takes other content',
    file: apply,
    from: "if (before !== undefined && (before.state !== 'purged' || isRepeat)) continue",
    to: 'if (before !== undefined && isRepeat) continue',
    tests: ['test/logic/replicated/files/apply.test.ts'],
  },
  {
    name: 'a late copy of an addition brings a deleted file back',
    file: apply,
    from: "(before.state !== 'purged' || isRepeat)",
    to: "before.state !== 'purged'",
    tests: ['test/logic/replicated/files/apply.test.ts'],
  },
  {
    name: 'a file is deleted by somebody who had not seen that it was brought back',
    file: apply,
    from: "  if (record.changedAt !== base) return { kind: 'stale' }\n",
    to: '',
    tests: ['test/logic/replicated/files/apply.test.ts'],
  },
  {
    name: 'whose name was taken meanwhile gets no other one',
    file: naming,
    from: '        await this.#assign([next])\n',
    to: '',
    tests: ['test/core/attachments/naming.test.ts'],
  },
  {
    name: 'a name that nobody has agreed to is forgotten at a start',
    file: naming,
    from: '(number, command) => this.#track(number, command)',
    to: '() => undefined',
    tests: ['test/core/attachments/naming.test.ts'],
  },
  {
    name: 'a carrier proposes a file before it has caught up',
    file: 'src-main/core/attachments/pending/carried-names.ts',
    from: 'const isCurrent = await catchUp()',
    to: 'const isCurrent = true',
    tests: carrying,
  },
  {
    name: 'a carrier takes a file whose name has changed since the sender looked',
    file: `${carried}/exchange.ts`,
    from: '?.changedAt ?? 0) > index) return false',
    to: '?.changedAt ?? 0) < 0) return false',
    tests: carrying,
  },
]

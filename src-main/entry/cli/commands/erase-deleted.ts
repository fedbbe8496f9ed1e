import type { KeptCopy } from '../../../../src-shared/ipc/deleted-data.ts'
import type { ApiResult } from '../../serve/api-client.ts'
import { type Command, type Context, usageError } from '../command.ts'
import { dataDirOption, withDevice } from '../connection.ts'
import { formatBytes, formatCount, formatTime, printableField } from '../printable.ts'

interface Flags {
  readonly check?: boolean
  readonly deleteCopy?: readonly string[]
}

type DeletedData = ApiResult<'GET /v1/deleted-data'>

export const eraseDeleted: Command<Flags> = {
  usage: 'erase-deleted',
  summary: 'erase permanently deleted text from this device’s disk now',
  details:
    'Your notes and Trash stay as they are. It also lists the copies that Quire has put aside, and deletes only those that you name.',
  examples: ['erase-deleted', 'erase-deleted --check', 'erase-deleted --delete-copy 3fa9c2d41b07'],
  options: {
    '--check': 'only tell what is left',
    '--delete-copy <id>': 'also delete this copy permanently; can be repeated',
  },
  repeatable: ['delete-copy'],
  async run(context, _args, { check, deleteCopy: confirm }) {
    if (check && confirm) throw usageError('Use only one of --check and --delete-copy.')
    const left = await withDevice(context, async ({ api }) => {
      if (check) return api.call('GET /v1/deleted-data')
      // First, because it frees the room that erasing may need.
      if (confirm) {
        await api.call('POST /v1/deleted-data/copies/delete', {}, { confirm })
        context.out.notice(`Deleted the ${new Set(confirm).size === 1 ? 'copy' : 'copies'}.`)
      }
      return api.call('POST /v1/deleted-data/erase')
    })
    print(context, left)
  },
}

function print(context: Context, left: DeletedData): void {
  const { out } = context
  const reach = left.outOfReach.map(({ detail }) => `  ${printableField(detail)}`)
  const summary = [stateOf(left), '', 'Out of reach:', ...reach]
  if (out.isTerminal) {
    out.result(left, [...summary, ...copyLines(context, left.copies)])
    return
  }
  if (!out.isJson) out.notice(summary.join('\n'))
  out.table(left, left.copies.map(columnsOf))
}

function stateOf({ isDue, waitingDeletions, copies }: DeletedData): string {
  if (waitingDeletions > 0)
    return `Not erased yet: ${formatCount(waitingDeletions, 'deletion')} must first sync with your other devices.`
  if (isDue) return 'Not erased yet: deleted text may still be in this device’s files.'
  return copies.length === 0
    ? 'Everything that you deleted permanently is erased from this device.'
    : 'Everything that you deleted permanently is erased from this device, except in the copies that Quire has put aside.'
}

function columnsOf({ id, kind, at, bytes, path, isInUse, mayBeOnlyCopy }: KeptCopy): string[] {
  const caution = isInUse ? 'in-use' : mayBeOnlyCopy ? 'only-copy' : ''
  return [id, kind, at ?? '', String(bytes), path, caution]
}

function copyLines(context: Context, copies: readonly KeptCopy[]): readonly string[] {
  if (copies.length === 0) return []
  const advice = `To delete one permanently: quire erase-deleted --delete-copy ID${dataDirOption(context)}`
  return ['', 'Copies:', ...copies.flatMap(describeCopy), '', advice]
}

function describeCopy(copy: KeptCopy): readonly string[] {
  const { id, detail, at, bytes, path, isInUse, mayBeOnlyCopy } = copy
  const facts = [at === null ? [] : formatTime(at), formatBytes(bytes), printableField(path)].flat()
  const below = [
    facts.join(', '),
    isInUse ? 'Its notes are still being taken over, so it can’t be deleted yet.' : [],
    mayBeOnlyCopy ? 'This may be the only copy of some text.' : [],
  ].flat()
  return [`  ${id}  ${detail}`, ...below.map((line) => `  ${' '.repeat(id.length)}  ${line}`)]
}

import { type FileRecord, fileKey, type NamedFile } from '../../../src-shared/files/file.ts'
import { encodeCommand } from '../../logic/replicated/command-codec.ts'
import type { NamingPorts } from './naming-ports.ts'

const marksTried = 3
const markMs = 5_000

/** Trashes, restores or purges a file. False if the change did not commit, or the name now belongs to different content. */
export async function markFile(
  { conditions, clock, selfId, state, isLed, propose }: NamingPorts,
  file: Pick<NamedFile, 'source' | 'path' | 'hash'>,
  as: FileRecord['state'],
): Promise<boolean> {
  const record = () => {
    const found = state().files.get(fileKey(file))
    return found?.hash === file.hash ? found : undefined
  }
  for (let tries = 0; tries < marksTried; tries++) {
    const before = record()
    if (before === undefined || before.state === as || before.state === 'purged') break
    if (!(await conditions.until(isLed, markMs))) break
    const { source, path, changedAt: base } = before
    const header = { client: selfId, at: clock.wall(), source, path, base, as }
    const entries = encodeCommand({ kind: 'files.mark', ...header })
    if (entries.ok) propose(entries.value[0])
    await conditions.until(() => record()?.changedAt !== base, markMs)
  }
  return record()?.state === as
}

/** Loaded on first use, because the message formatter would slow down every command. */

import { missingLine } from '../../../src-shared/ipc/backup-missing.ts'
import type { MissingPart } from '../../../src-shared/ipc/backups.ts'

export function printMissing(part: MissingPart): void {
  process.stderr.write(`${missingLine(part).replace(/\p{Cc}/gu, ' ')}\n`)
}

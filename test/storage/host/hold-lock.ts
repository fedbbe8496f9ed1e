/** Locks the directory named in its arguments, prints that, and holds the lock until it is killed. */
import { lockDirectory } from '../../../src-main/storage/host/directory-lock.ts'

const locked = await lockDirectory(process.argv[2] ?? '')
process.stdout.write(`${JSON.stringify(locked.ok ? { held: process.pid } : locked.error)}\n`)
setInterval(() => undefined, 60_000)

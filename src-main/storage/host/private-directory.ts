import { promises } from 'node:fs'
import { dirname } from 'node:path'

/** For the owner alone. */
const mode = 0o700
/** Every used data directory contains one of these. */
const signs = ['identity', 'wal']

/**
 * Creates the directory, or restricts an existing one to its owner: `mkdir` or a restored backup may have left it open. A
 * directory with only unrelated content keeps its mode, because it may be a home directory or /tmp.
 */
export async function privateDirectory(path: string): Promise<void> {
  await makeDirectory(path)
  const found = await promises.stat(path)
  if ((found.mode & 0o077) === 0 || process.platform === 'win32') return
  const names = await promises.readdir(path)
  if (names.length === 0 || signs.some((sign) => names.includes(sign))) {
    await promises.chmod(path, mode)
  }
}

/** Step by step, for Node's own `recursive` never returns where the system says ENOENT below a directory that exists, as /proc does. */
async function makeDirectory(path: string): Promise<void> {
  if (await isDirectory(path)) return
  const parent = dirname(path)
  if (parent !== path) await makeDirectory(parent)
  await promises.mkdir(path, { mode }).catch(async (cause: unknown) => {
    if (!(await isDirectory(path))) throw cause // another process may have made it meanwhile
  })
}

async function isDirectory(path: string): Promise<boolean> {
  return promises.stat(path).then(
    (found) => found.isDirectory(),
    () => false,
  )
}

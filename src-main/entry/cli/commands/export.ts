import { existsSync, rmSync } from 'node:fs'
import { mkdir, open, readdir, rename, stat } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import type { ApiClient } from '../../serve/api-client.ts'
import { type Command, CommandError, usageError } from '../command.ts'
import { withDevice } from '../connection.ts'
import { exitOnSignal } from '../interruption.ts'
import { listNotes } from '../notes.ts'
import { formatBytes, formatCount, printableField } from '../printable.ts'
import { type Progress, withProgress } from '../progress.ts'

export const exportNotes: Command<{ force?: boolean }> = {
  usage: 'export <path>',
  summary: 'export all notes as Markdown, with their attachments',
  details: 'A path that ends in .zip gets a zip file. Any other path is a new or empty folder.',
  examples: ['export notes.zip', 'export ~/Documents/Notes'],
  options: { '--force': 'replace an existing zip file' },
  async run(context, [given = ''], { force = false }) {
    if (given === '' || given === '-') throw usageError('Name a zip file or a folder to export to.')
    const { out } = context
    const path = resolve(context.cwd, given)
    const isZip = /\.zip$/i.test(path)
    if (force && !isZip) throw usageError('--force replaces only a zip file, and never a folder.')
    await checkTarget(path, isZip, force)
    // An export that fails must not look like a whole one, or damage the file that it replaces.
    const partial = isZip ? `${path}.${process.pid}.partial` : join(path, '.export.partial')
    const removePartial = (): void => {
      if (existsSync(partial)) rmSync(partial)
    }
    const keepRunning = exitOnSignal()
    process.once('exit', removePartial)
    const exported = await withDevice(context, ({ api }) =>
      withProgress(out.streams.stderr, 'Exporting', async (progress) => {
        await makeFolder(dirname(partial))
        const contents = await download(api, partial, progress)
        if (isZip) await rename(partial, path)
        else {
          const { unpackZip } = await import('../folder-archive.ts')
          await unpackZip(partial, path, (fraction) =>
            Object.assign(progress, { label: 'Writing files', fraction, detail: '' }),
          )
        }
        return contents
      }),
    )
      .catch((error: NodeJS.ErrnoException) => {
        if (error.syscall === undefined) throw error
        throw new CommandError(`Couldn’t write ${path} (${error.code}). The export is incomplete.`)
      })
      .finally(() => {
        keepRunning()
        process.off('exit', removePartial)
        removePartial()
      })
    out.result({ path, ...exported }, [
      `Exported ${formatCount(exported.notes, 'note')} to ${path}`,
    ])
    for (const file of exported.missingFiles) {
      out.notice(`Not included, because it isn’t on this device yet: ${printableField(file)}`)
    }
  },
}

async function checkTarget(path: string, isZip: boolean, mayReplace: boolean): Promise<void> {
  const found = await stat(path).catch(() => null)
  if (found === null || (isZip && mayReplace && found.isFile())) return
  if (isZip || !found.isDirectory()) {
    const advice = isZip && found.isFile() ? 'Add --force to replace it.' : 'Choose another name.'
    throw new CommandError(`${path} already exists. ${advice}`)
  }
  if ((await readdir(path)).length > 0) {
    throw new CommandError(`${path} isn’t empty. Choose a new folder, or a name that ends in .zip.`)
  }
}

/** Node's own `recursive` never returns where the system refuses a folder with ENOENT, as /proc does. */
async function makeFolder(path: string): Promise<void> {
  if (existsSync(path)) return
  if (dirname(path) !== path) await makeFolder(dirname(path))
  await mkdir(path)
}

async function download(api: ApiClient, path: string, progress: Progress) {
  const status = await api.call('GET /v1/status')
  const trashed = await listNotes(api, { trashed: 'true' })
  const before = await api.call('GET /v1/files')
  await using file = await open(path, 'wx', 0o600)
  let bytes = 0
  for await (const chunk of await api.stream('GET', '/v1/export')) {
    await file.appendFile(chunk)
    bytes += chunk.length
    progress.detail = formatBytes(bytes)
  }
  await file.sync()
  // The export has fetched the files that this device skips, if it could.
  const { files } = before.files.some((each) => each.skipped)
    ? await api.call('GET /v1/files')
    : before
  const missingFiles = files.filter((each) => !each.here && !each.trashed).map((each) => each.path)
  return { notes: status.notes.total - trashed.length, missingFiles }
}

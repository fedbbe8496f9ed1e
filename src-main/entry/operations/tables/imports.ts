/** Importing. Exports are streams. */

import { z } from 'zod'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import {
  type ImportReport,
  importReport,
  importUndone,
} from '../../../../src-shared/ipc/imports.ts'
import { boolean, string } from '../../../../src-shared/ipc/public-schema.ts'
import { timeSchema } from '../../../../src-shared/ipc/schemas.ts'
import { validateNotebook } from '../../../../src-shared/notes/fields.ts'
import { pathLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { uploadBytesMax, uploadTooLarge } from '../../../features/import/limits.ts'
import { openChoicesOf } from '../../../features/import/open-choices.ts'
import { fallible, nothing, route, rowsOn } from '../operation.ts'
import { fileName, flag, invalid, type Parameter, segment } from '../parameters.ts'
import { ProblemError } from '../problem.ts'
import { bodyChunks, chunk, runSchema as run, withBytes } from '../shared-schemas.ts'

const filesPerRequestMax = 50_000
const archiveTypes = /^application\/(zip|x-zip-compressed|octet-stream|x-tar|gzip)\s*(;|$)/i

const source = string.max(pathLengthMax)
const path = source.min(1)
const word = string.max(64)
const confirmed = boolean.optional()
const notebook = string.refine(
  (name) => validateNotebook(name) === null,
  'expected the name of a notebook',
)
const part = z.strictObject({ path, source, modifiedAt: timeSchema.optional(), ...chunk })
const parts = z.array(part).max(filesPerRequestMax)
const preview = z.strictObject({
  run,
  language: word,
  encoding: word.optional(),
  codePage: word.optional(),
  confirmed,
})
const start = z.strictObject({ run, notebook: notebook.optional() })

const shortName = fileName(
  (text, name) =>
    source.safeParse(text ?? '').data ?? invalid(name, `at most ${pathLengthMax} characters`),
)
/** Programs label an export as they like, so with a name any content type is accepted. */
const archiveName: Parameter<string> = {
  ...shortName,
  read: (request, name) => {
    if (request.query(name) || archiveTypes.test(request.header('content-type') ?? ''))
      return shortName.read(request, name)
    throw new ProblemError('wrong-content-type', 'the body must be application/zip, or have a name')
  },
}
const destination = fileName((text, name) =>
  text ? (notebook.safeParse(text).data ?? invalid(name, 'a notebook, such as Work/2020')) : null,
)

const onStaged = rowsOn(async ({ transfer }) => (await transfer.importing()).staged)

function withRemedy(report: ImportReport): ImportReport {
  const remedies = openChoicesOf(report).map(
    ({ parameter }) => `Repeat the request with ${parameter}=NAME, from ${parameter}.choices.`,
  )
  return remedies.length === 0 ? report : { ...report, remedy: remedies.join(' ') }
}

export const importOperations = [
  // Hands over files of any format, in order; a large one in chunks. `isFirst` starts a run and discards the window's last.
  onStaged.fallible(
    'imports/add',
    z.strictObject({ run, isFirst: boolean, parts }),
    ({ run, isFirst, parts }, staged, { window }) =>
      staged.add(window, run, isFirst, parts.map(withBytes)),
  ),
  // Reads the run's files without changing anything. May be repeated: with `confirmed` after `to-confirm`, or with an encoding.
  onStaged.fallible('imports/preview', preview, (request, staged, { window }) => {
    const { run, language, codePage = null, confirmed: isConfirmed = false } = request
    const options = { language, encoding: request.encoding ?? null, codePage, isConfirmed }
    return staged.preview(window, run, options)
  }),
  onStaged.fallible('imports/start', start, ({ run, notebook }, staged, { window }) =>
    staged.start(window, run, notebook),
  ),
  onStaged.call('imports/progress', nothing, (_, staged, { window }) => staged.progress(window)),
  // Discards the window's run. If it is importing, it stops and answers with its report.
  onStaged.call('imports/cancel', nothing, (_, staged, { window }) => staged.cancel(window)),
  route('POST /v1/import', 'Import a zip of Markdown, or the export of another app', {
    params: {
      name: archiveName,
      source: shortName,
      notebook: destination,
      confirmed: flag,
      encoding: fileName((text) => text || null),
      codePage: fileName((text) => text?.toLowerCase() || null),
    },
    consumes: '*/*',
    output: importReport,
    run: async ({ confirmed, ...from }, { transfer }, { http: { req, env } }) => {
      if (Number(req.header('content-length')) > uploadBytesMax)
        throw new ProblemError('too-large', uploadTooLarge.text)
      const language = /^[a-z]{2,3}(-\w{2,8}){0,3}/i.exec(req.header('accept-language') ?? '')?.[0]
      const bytes = bodyChunks(env.incoming)
      const imported = await (await transfer.importing()).upload(bytes, {
        ...from,
        language,
        isConfirmed: confirmed ?? false,
      })
      return imported.ok ? ok(withRemedy(imported.value)) : imported
    },
  }),
  fallible('imports/undo', z.strictObject({ id: word }), async ({ id }, { transfer }) =>
    (await transfer.importing()).undo(id),
  ).route('POST /v1/imports/{id}/undo', 'Undo an import, with its canvases and bases', {
    params: { id: segment },
    output: importUndone,
  }),
] as const

/**
 * `tsc -p` also checks all that a project imports, so the main process would be checked four times. This checks each file once, in
 * the first project that has it.
 */
import { readFileSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { API, type Diagnostic } from 'typescript/async'

/** The errors in the folders' projects, as lines. A project with fewer globals must come before one with more. */
export async function findTypeErrors(root: string, folders: readonly string[]): Promise<string[]> {
  const api = new API({ cwd: root })
  const checked = new Set<string>()
  const errors: Diagnostic[] = []
  try {
    for (const folder of folders) {
      const config = resolve(root, folder, 'tsconfig.json')
      const project = (await api.createSnapshot({ openProjects: [config] })).getConfiguredProject(
        config,
      )
      if (project === undefined) throw new Error(`${config} could not be opened.`)
      const { program } = project
      errors.push(...(await program.getConfigFileParsingDiagnostics()))
      errors.push(...(await program.getProgramDiagnostics()))
      errors.push(...(await program.getSyntacticDiagnostics()))
      for (const file of await program.getSourceFileNames()) {
        if (checked.has(file) || file.includes('/node_modules/')) continue
        checked.add(file)
        errors.push(...(await program.getSemanticDiagnostics(file)))
      }
    }
  } finally {
    await api.close()
  }
  return [...new Set(errors.map((error) => formatError(root, error)))]
}

function formatError(root: string, error: Diagnostic): string {
  const message = `error TS${error.code}: ${messageLines(error).join('\n')}`
  if (!error.fileName) return message
  const lines = readFileSync(error.fileName, 'utf8').slice(0, error.pos).split('\n')
  const column = (lines.at(-1) ?? '').length + 1
  const file = relative(root, error.fileName).replaceAll('\\', '/')
  return `${file}(${lines.length},${column}): ${message}`
}

function messageLines({ text, messageChain = [] }: Diagnostic): string[] {
  return [text, ...messageChain.flatMap(messageLines).map((line) => `  ${line}`)]
}

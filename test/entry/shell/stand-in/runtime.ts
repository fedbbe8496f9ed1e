/**
 * What Electron's executable does with a project's folder (its default_app/main.ts): takes the name from package.json, loads
 * the main file, and becomes ready. Started as `electron FOLDER …`; a test drives it through a socket.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { register } from 'node:module'
import { createServer } from 'node:net'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import * as electron from './electron.ts'
import { startBrowser } from './window.ts'

const { app, stand } = electron
const [folder = '', ...args] = process.argv.slice(2)
const path = resolve(folder)
process.argv = [process.execPath, path, ...args]
Object.defineProperty(process, 'defaultApp', { value: true })

// Only a folder has a package.json: a file alone is an app without a name.
const packageFile = join(path, 'package.json')
const about = existsSync(packageFile) ? JSON.parse(readFileSync(packageFile, 'utf8')) : {}
app.name = about.productName ?? about.name ?? app.name

// Every `import … from 'electron'` of the app means the stand-in.
const standInUrl = JSON.stringify(new URL('./electron.ts', import.meta.url).href)
const hook = `export const resolve = (name, context, next) =>
  name === 'electron' ? { url: ${standInUrl}, shortCircuit: true } : next(name, context)`
register(`data:text/javascript,${encodeURIComponent(hook)}`)

// The first signal quits in order; Electron then takes its handler away, so that the second one kills.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.once(signal, () => {
    stand.record(signal)
    app.quit()
  })
}

const { STAND_IN_SOCKET: socket } = process.env
if (socket !== undefined) {
  rmSync(socket, { force: true })
  createServer({ allowHalfOpen: true }, (test) => {
    let body = ''
    test.on('data', (bytes) => {
      body += bytes
    })
    test.on('error', () => undefined) // the test has its answer, or is over
    test.on('end', async () => {
      const { act, argument } = JSON.parse(body)
      // biome-ignore lint/security/noGlobalEval: it is the test's own function.
      const run = async () => ({ value: await globalThis.eval(`(${act})`)(electron, argument) })
      const response = await run().catch((error: Error) => ({ error: error.message }))
      test.end(JSON.stringify(response))
    })
  }).listen(socket)
}

// As Electron does it: what nobody handles is a warning, or a box that leaves the process as it is.
process.on('unhandledRejection', (error) => stand.record(`unhandled: ${error}`))
const isHandled = (error: Error): boolean => process.emit('uncaughtException', error)
await import(pathToFileURL(join(path, about.main ?? '')).href).catch((error: Error) => {
  if (!isHandled(error)) electron.dialog.showErrorBox('A JavaScript error occurred', error.message)
})
// Only the first instance has windows. Chromium, unlike Electron, refuses to start on a profile that is in use.
if (app.hasSingleInstanceLock()) await startBrowser()
app.becomeReady()

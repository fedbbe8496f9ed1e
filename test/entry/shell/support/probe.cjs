/**
 * Loaded into Electron's main process before the app (`electron -r`). It runs a test's functions, which arrive on a socket, and
 * notes what Electron cannot be asked for later. Every call still reaches Electron.
 */
const { createServer } = require('node:net')
const electron = require('electron')

const { app, dialog, Menu, Tray } = electron
// The app expects its folder as the first argument.
process.argv.splice(1, 2)

const seen = { questions: [], trayMenu: null, popupMenu: null }

/** Calls `listener` with the result and the arguments of each call of a method. */
function observe(owner, name, listener) {
  const method = owner[name]
  owner[name] = function (...args) {
    const result = method.apply(this, args)
    listener.call(this, result, ...args)
    return result
  }
}

observe(dialog, 'showMessageBox', async (result, ...args) => {
  const { message, detail, buttons } = args.at(-1)
  const question = { message, detail, buttons, answer: null }
  seen.questions.push(question)
  question.answer = buttons[(await result).response]
})
observe(Tray.prototype, 'setContextMenu', (_result, menu) => {
  seen.trayMenu = menu
})
observe(Menu.prototype, 'popup', function () {
  seen.popupMenu = this
})

function findItem(menu, name) {
  for (const item of menu?.items ?? []) {
    const found =
      item.id === name || item.label.replace('&', '') === name ? item : findItem(item.submenu, name)
    if (found) return found
  }
  return null
}

const windows = () => electron.BrowserWindow.getAllWindows().sort((a, b) => a.id - b.id)
const tools = { electron, app, seen, observe, findItem, windows }

// biome-ignore lint/security/noGlobalEval: it is the test's own function.
const run = (source, argument) => globalThis.eval(`(${source})`)(tools, argument)

const { socket, prepare, argument } = JSON.parse(process.env.QUIRE_TEST_PROBE)
if (prepare !== undefined) run(prepare, argument)

createServer({ allowHalfOpen: true }, (test) => {
  let body = ''
  test.on('data', (bytes) => {
    body += bytes
  })
  test.on('error', () => undefined) // the test is over
  test.on('end', async () => {
    const request = JSON.parse(body)
    try {
      test.end(JSON.stringify({ value: await run(request.source, request.argument) }))
    } catch (error) {
      test.end(JSON.stringify({ error: error.message }))
    }
  })
}).listen(socket)

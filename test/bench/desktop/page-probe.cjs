/** A preload script beside the app's own. Tells `main-probe.cjs` when the page's parts appear, and how long each key took. */
const { ipcRenderer } = require('electron')

function report(name, fields = {}) {
  ipcRenderer.send('bench', name, { at: Date.now(), ...fields })
}

const editor = () => document.querySelector('.cm-content[contenteditable=true]')
const awaited = new Map([
  ['scripts', () => document.querySelector('#page > *')],
  ['list', () => document.querySelector('.note-row')],
  ['editor', () => document.querySelector('.note-row') && editor()],
])
addEventListener('focusin', ({ target }) => target.type === 'password' && report('asked'))
const observer = new MutationObserver(() => {
  for (const [name, find] of awaited) if (find() && awaited.delete(name)) report(name)
  if (awaited.size > 0) return
  observer.disconnect()
  awaitFirstKey()
})
observer.observe(document, { subtree: true, childList: true, attributes: true })

/** `main-probe.cjs` types this sign as soon as list and editor are there. */
function awaitFirstKey() {
  const count = () => editor().textContent.split('§').length
  const before = count()
  const check = () => (count() > before ? report('first-key') : setTimeout(check, 2))
  check()
}

// A key's time stamp is the display server's, so the delay includes its wait in the main process.
addEventListener(
  'keydown',
  ({ timeStamp }) =>
    requestAnimationFrame(() => report('key', { delayMs: performance.now() - timeStamp })),
  { capture: true },
)

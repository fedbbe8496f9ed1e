/** Takes the README's picture: the desktop app in a group of three. After `npm run build`: `node test/entry/shell/picture.ts`. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { someNotes } from '../../e2e/support/sample-library.ts'
import { showcase } from '../../e2e/support/sample-notes.ts'
import { savePicture } from '../../e2e/support/save-picture.ts'
import { TestDevice } from '../../e2e/support/test-device.ts'
import { screenSize } from './support/display.ts'
import { Machine } from './support/machine.ts'
import { root } from './support/runtime.ts'

const laptop = await TestDevice.start('Laptop')
const machine = await Machine.create()
try {
  await laptop.addDevice('Desktop')
  await laptop.addDevice('NAS')
  // A bare system has no font for emoji.
  const [first, ...others] = someNotes.map(({ icon: _, ...note }) => note)
  await laptop.addAll([{ ...first, body: showcase, tags: ['kitchen'], age: 0 }, ...others])
  await laptop.synced()
  await laptop.stop()

  const { display } = machine
  const args = [`--data-dir=${laptop.dataDir}`, '--name=Laptop']
  const app = machine.start(args, { asksForKey: true, showsPages: true })
  await display.clickButton(0, 3)
  const window = await display.window(/ · Quire$/)
  await display.xdotool('mousemove', 0, 0)
  await display.xdotool('windowsize', window.id, screenSize.width - 2, screenSize.height - 25)
  await display.xdotool('windowmove', window.id, 1, 20) // inside Openbox's frame
  const page = await app.page()
  await page.getByText('All notes are on all 3 devices.').first().waitFor()
  await page.locator('.md-diagram img').first().waitFor()
  await page.screenshot() // waits for a frame
  const file = join(root, 'docs/window.png')
  await display.screenshot(file)
  savePicture(file, readFileSync(file))
} finally {
  await machine.close()
  await laptop.close()
}

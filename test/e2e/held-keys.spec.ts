/** Keys that are typed before their target is ready. `slow-commands.spec.ts` tries every command; this file tries the kinds of key. */

import { expect, type Page } from '@playwright/test'
import { overdueMs, waitMsMax } from '../../src-renderer/ui/held-keys/limits.ts'
import type { CallName } from '../../src-shared/ipc/calls.ts'
import { AxeBuilder } from './support/axe.ts'
import { refetchLateCode } from './support/device-fixture.ts'
import { altKey, wordKey } from './support/keys.ts'
import { press, runCommand, test } from './support/open-note.ts'
import { slowDown } from './support/slow-device.ts'
import type { TestDevice } from './support/test-device.ts'

refetchLateCode()

const source = 'See [[Fresh]]'

function gate(): { readonly passed: Promise<undefined>; readonly open: () => void } {
  let open = (): void => {}
  const passed = new Promise<undefined>((resolve) => {
    open = () => resolve(undefined)
  })
  return { passed, open }
}

/** Holds back a call until the result is called. */
function holdBack(device: TestDevice, call: CallName): () => void {
  const { passed, open } = gate()
  device.proxy.responses[call] = () => passed
  return open
}

const followLink = (page: Page) => press(page, 'ControlOrMeta+End', 'ArrowLeft', 'Alt+Enter')
const offer = (page: Page) => page.getByRole('dialog', { name: 'Typed text' })
const asksBeforeClosing = (page: Page) =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))
const texts = (device: TestDevice) => async () =>
  Promise.all((await device.notes()).map(({ id }) => device.text(id)))

test('Enter, Backspace, arrows, shortcuts and a paste arrive in order', async ({
  page,
  device,
  note,
}) => {
  await note.open(source)
  await press(page, 'ControlOrMeta+Home', 'Shift+ArrowRight', 'ControlOrMeta+c')
  const release = holdBack(device, 'notes/create')
  await followLink(page)
  await page.keyboard.type('- onx')
  await press(page, 'Backspace', 'e', 'Enter', 'ControlOrMeta+v', 'o', 'Space', 'n', 'o')
  await press(page, `${wordKey}+Backspace`, 'ControlOrMeta+b', 'a', 'c', 'ArrowLeft', 'b')
  await expect(page.getByLabel('Typed text')).toHaveValue('- one\nSo acb')
  release()
  await expect.poll(texts(device)).toEqual([source, '- one\n- So **abc**'])
})

test('a new note that is left before the device has created it is named by its first line', async ({
  page,
  device,
  note,
}) => {
  await note.open(source)
  const release = holdBack(device, 'notes/create')
  await press(page, `${altKey}+n`)
  await page.keyboard.type('Fresh\nbread')
  await expect(page.locator('.cm-content')).toContainText('bread')
  await page.getByRole('option', { name: /^See/ }).click()
  await expect(page.locator('.cm-content')).toContainText('See')
  release()
  await expect.poll(texts(device)).toEqual([source, 'Fresh\nbread'])
  await page.getByRole('option', { name: /^Fresh/ }).click()
  await expect(page.locator('.cm-content')).toContainText('bread')
  await press(page, 'F2')
  await page.keyboard.type('Stale')
  await press(page, 'ArrowDown')
  await expect.poll(texts(device)).toEqual(['See [[Stale]]', 'Stale\nbread'])
})

test('keys after a second command wait for that one', async ({ page, device, note }) => {
  await device.add({ title: 'Bread', body: 'rye', age: 5 })
  await note.open(source)
  const release = holdBack(device, 'notes/create')
  await followLink(page)
  await page.keyboard.type('first')
  await press(page, 'ControlOrMeta+p')
  await page.keyboard.type('Bred')
  await press(page, 'ArrowLeft', 'a', 'Enter')
  await page.keyboard.type('dark ')
  await press(page, 'ControlOrMeta+k', 'Escape')
  await page.keyboard.type('sour ')
  release()
  await expect.poll(texts(device)).toEqual(['dark sour rye', source, 'first'])
})

test('a dead key and an input method’s word stay whole when the note arrives in their middle', async ({
  page,
  device,
  note,
}) => {
  await note.open(source)
  const session = await page.context().newCDPSession(page)
  const compose = (text: string) =>
    session.send('Input.imeSetComposition', {
      text,
      selectionStart: text.length,
      selectionEnd: text.length,
    })
  const release = holdBack(device, 'notes/create')
  await followLink(page)
  await page.keyboard.type('caf')
  await compose('´')
  await session.send('Input.insertText', { text: 'é' })
  await compose('に')
  release()
  await expect(page.getByLabel('Title', { exact: true })).toHaveValue('Fresh')
  await compose('にほん')
  await session.send('Input.insertText', { text: '日本' })
  await page.keyboard.type('!')
  await expect.poll(texts(device)).toEqual([source, 'café日本!'])
})

test('keys wait while a link with a dot may still name an attachment', async ({
  page,
  device,
  note,
}) => {
  const release = holdBack(device, 'files/look')
  await note.open('See [[Node.js]]')
  await followLink(page)
  await page.keyboard.type('runtime')
  await expect(page.getByLabel('Typed text')).toHaveValue('runtime')
  release()
  await expect.poll(texts(device)).toEqual(['See [[Node.js]]', 'runtime'])
})

test('if the note cannot be created, the text is offered and written nowhere else', async ({
  page,
  device,
  note,
}) => {
  const impossible = 'See [[../../Fresh]]'
  await note.open(impossible)
  const release = holdBack(device, 'links/resolve')
  await page.reload()
  await expect(page.locator('.cm-content')).toBeFocused()
  await followLink(page)
  await page.keyboard.type('Call\nthe ')
  release()
  await expect(offer(page).getByRole('textbox')).toBeFocused()
  await page.keyboard.type('plumber')
  await press(page, 'Escape')
  await page.getByRole('button', { name: 'Show', exact: true }).click()
  await expect(offer(page).getByRole('textbox')).toHaveValue('Call\nthe plumber')
  expect((await new AxeBuilder({ page }).include('dialog').analyze()).violations).toEqual([])
  expect(await texts(device)()).toEqual([impossible])
  expect(await asksBeforeClosing(page)).toBe(true)
  await offer(page).getByRole('button', { name: 'Save as a new note' }).click()
  await expect.poll(texts(device)).toEqual([impossible, 'Call\nthe plumber'])
  await expect.poll(() => asksBeforeClosing(page)).toBe(false)
})

test('closing the page asks first while typed text is held', async ({ page, device, note }) => {
  await note.open(source)
  const release = holdBack(device, 'notes/create')
  await followLink(page)
  expect(await asksBeforeClosing(page)).toBe(false)
  await page.keyboard.type('Call Anna')
  expect(await asksBeforeClosing(page)).toBe(true)
  release()
  await expect.poll(texts(device)).toEqual([source, 'Call Anna'])
  await expect.poll(() => asksBeforeClosing(page)).toBe(false)
})

test('the strip of waiting keys grows with its lines', async ({ page, device, note }) => {
  await note.open(source)
  const release = holdBack(device, 'notes/create')
  await followLink(page)
  const height = () => page.getByLabel('Typed text').evaluate((strip) => strip.clientHeight)
  await page.keyboard.type('Call')
  await expect(page.getByLabel('Typed text')).toHaveValue('Call')
  const oneLine = await height()
  await page.keyboard.type('\nthe plumber')
  await expect(page.getByLabel('Typed text')).toHaveValue('Call\nthe plumber')
  expect(await height()).toBeGreaterThan(oneLine)
  release()
  await expect.poll(texts(device)).toEqual([source, 'Call\nthe plumber'])
})

test('offered text outlasts other notices, and later text joins it', async ({
  page,
  device,
  note,
}) => {
  await note.open('See [[../../Fresh]]')
  const typeInVain = async (text: string): Promise<void> => {
    const release = holdBack(device, 'links/resolve')
    await page.locator('.cm-content').focus()
    await followLink(page)
    await page.keyboard.type(text)
    release()
    await expect(offer(page).getByRole('textbox')).toBeFocused()
  }
  await typeInVain('Call the plumber')
  const sentence = await offer(page).getByText('wasn’t written anywhere').boundingBox()
  const field = await offer(page).getByRole('textbox').boundingBox()
  const focusRingPx = 4
  expect(field?.y).toBeGreaterThan((sentence?.y ?? 0) + (sentence?.height ?? 0) + focusRingPx)
  await press(page, 'Escape')
  await runCommand(page, 'Move to Trash')
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await expect(page.getByRole('button', { name: 'Show', exact: true })).toBeVisible()
  await expect(page.locator('.cm-content')).toContainText('Fresh')
  await typeInVain('and the roofer')
  await expect(offer(page).getByRole('textbox')).toHaveValue('Call the plumber\nand the roofer')
})

test('offered text can be corrected in its middle, and discarded from its notice', async ({
  page,
  device,
  note,
}) => {
  await note.open('See [[../../Fresh]]')
  const release = holdBack(device, 'links/resolve')
  await followLink(page)
  await page.keyboard.type('Call Bo')
  release()
  await expect(offer(page).getByRole('textbox')).toBeFocused()
  await press(page, 'ArrowLeft', 'ArrowLeft')
  await page.keyboard.type('Al and ')
  await expect(offer(page).getByRole('textbox')).toHaveValue('Call Al and Bo')
  await press(page, 'Escape')
  expect(await asksBeforeClosing(page)).toBe(true)
  await page.locator('.offer').getByRole('button', { name: 'Discard' }).click()
  await expect(page.locator('.offer')).toHaveCount(0)
  await expect.poll(() => asksBeforeClosing(page)).toBe(false)
})

test('Enter takes a link’s first suggestion when that comes, and the keys after it follow', async ({
  page,
  device,
  note,
}) => {
  await device.addAll(['Atlas', 'Bread'].map((title) => ({ title, body: 'old', age: 5 })))
  await note.open('---\nsee: [map]\n---\nTrip')
  const release = holdBack(device, 'links/names')
  await page.getByLabel('Add to see').click()
  await page.keyboard.type('[[Atl\n[[Bre\nrope\n')
  await expect(page.getByLabel('Typed text')).toHaveValue('[[Bre\nrope\n')
  release()
  await expect
    .poll(texts(device))
    .toContain('---\nsee: [map, "[[Atlas]]", "[[Bread]]", rope]\n---\nTrip')
})

test('in the text, Enter waits for a link’s suggestions, and is a line break if there are none', async ({
  page,
  device,
  note,
}) => {
  await device.addAll(['Atlas', 'Bread'].map((title) => ({ title, body: 'old', age: 5 })))
  await note.open('Trip')
  const release = holdBack(device, 'links/names')
  await press(page, 'ControlOrMeta+End')
  await page.keyboard.type(' [[Atl\n and [[Bre\n\n[[Atlas#gone\nrope')
  await expect(page.getByLabel('Typed text')).toHaveValue(/^ and .*rope$/s)
  release()
  await expect.poll(texts(device)).toContain('Trip [[Atlas]] and [[Bread]]\n[[Atlas#gone\nrope]]')
})

for (const { kind, call, first, rest, option } of [
  { kind: 'an attachment', call: 'files/names', first: ' [[', rest: 'kett', option: 'kettle.txt' },
  { kind: 'a tag', call: 'links/tags', first: ' #home', rest: '/', option: 'home/garden' },
] as const) {
  test(`${kind} is suggested after a late answer without suggestions`, async ({
    page,
    device,
    note,
  }) => {
    await device.attach('kettle.txt', 'Descale monthly')
    await device.add({ body: '', tags: ['home', 'home/garden'], age: 5 })
    await note.open('Trip #home and')
    await press(page, 'ControlOrMeta+End')
    const release = holdBack(device, call)
    const requests = () => device.proxy.requests(call).length
    const before = requests()
    await page.keyboard.insertText(first)
    await expect.poll(requests).toBeGreaterThan(before)
    await page.keyboard.type(rest)
    release()
    await expect(page.locator('.cm-tooltip-autocomplete')).toContainText(option)
  })
}

test('the page says when held keys have arrived, so that a click cuts none off', async ({
  page,
  device,
  note,
}) => {
  const sentence = 'Ask Anna about the lake and the boat'
  await note.open(source)
  const release = holdBack(device, 'notes/create')
  await followLink(page)
  await page.keyboard.type(sentence)
  const clicked = page.getByRole('searchbox').click()
  await page.evaluate(async () => {
    for (let frame = 0; frame < 20; frame++) await new Promise(requestAnimationFrame)
  })
  await expect(page.locator('body')).toHaveAttribute('data-holds-keys')
  release()
  await clicked
  await expect.poll(texts(device)).toEqual([source, sentence])
  await expect(page.locator('body')).not.toHaveAttribute('data-holds-keys')
})

test('a wait for a device that hangs ends by a click, by Escape, or in time', async ({
  page,
  device,
  note,
}) => {
  await note.open(source)
  holdBack(device, 'daily/open')
  const pass = (ms: number) =>
    page.evaluate((skipped) => {
      const now = performance.now.bind(performance)
      performance.now = () => now() + skipped
    }, ms)
  for (const end of [
    () => page.mouse.click(400, 600),
    () => pass(overdueMs).then(() => press(page, 'Escape')),
    () => pass(waitMsMax),
  ]) {
    await press(page, 'ControlOrMeta+Shift+d')
    await page.keyboard.type('Long day')
    await end()
    await expect(offer(page).getByRole('textbox')).toHaveValue('Long day')
    await offer(page).getByRole('button', { name: 'Discard' }).click()
  }
  expect(await texts(device)()).toEqual([source])
})

test('with Vim keys, Go to note takes the title, and the next note takes commands', async ({
  page,
  device,
  note,
}) => {
  await page.addInitScript(() => localStorage.setItem('quire.vim', 'true'))
  await device.add({ title: 'Odd jobs', body: 'paint', age: 5 })
  await note.open('one\ntwo')
  await expect(page.getByText('--NORMAL--')).toBeVisible()
  slowDown(device)
  await press(page, 'ControlOrMeta+p')
  await page.keyboard.type('Odd jobs\nA the door')
  await press(page, 'Escape', '0', 'x')
  await expect.poll(texts(device)).toEqual(['aint the door', 'one\ntwo'])
})

test('with Vim keys, a dialog that loads late takes the keys, and so does Vim after a reload', async ({
  page,
  note,
}) => {
  await page.addInitScript(() => {
    localStorage.setItem('quire.vim', 'true')
    Object.assign(window, { requestIdleCallback: () => 0 })
  })
  await note.open('one\ntwo')
  await expect(page.getByText('--NORMAL--')).toBeVisible()
  const holdFile = async (name: RegExp): Promise<() => void> => {
    const { passed, open } = gate()
    await page.route(name, (route) => passed.then(() => route.continue()))
    return open
  }
  const releaseDialog = await holdFile(/deleted-text-dialog.*\.js/)
  await runCommand(page, 'Find deleted text')
  await page.keyboard.type('odd')
  releaseDialog()
  await expect(page.getByRole('dialog').locator('input').first()).toHaveValue('odd')
  const releaseVim = await holdFile(/vim-mode.*\.js/)
  await page.reload()
  await expect(page.locator('.cm-content')).toBeVisible()
  await page.keyboard.type('jA!')
  releaseVim()
  await note.becomes('one\ntwo!')
})

test('after a reload, typing goes on at the cursor', async ({ page, device, note }) => {
  await note.open('one\ntwo\nthree')
  await press(page, 'End')
  const release = holdBack(device, 'notes/open')
  await page.reload()
  await page.keyboard.type(' and')
  release()
  await page.keyboard.type(' a half')
  await note.becomes('one\ntwo and a half\nthree')
})

test('typing at the start goes into today’s note, if that is to open', async ({
  page,
  device,
  note,
}) => {
  await note.open('Milk')
  await page.evaluate(() => localStorage.setItem('quire.today-at-start', 'true'))
  const release = holdBack(device, 'notes/summaries')
  const next = await page.context().newPage()
  await next.goto(device.open)
  await expect(next.locator('.cm-content')).toHaveText('Milk')
  await next.keyboard.type('Long day')
  release()
  await expect.poll(texts(device)).toEqual(['Milk', expect.stringMatching(/Long day$/)])
  await next.close()
})

test('Find waits until a tentative note has become a real one', async ({ page, device, note }) => {
  await note.open('Milk')
  const release = holdBack(device, 'notes/create')
  await press(page, `${altKey}+n`)
  await page.keyboard.type('Rye bread')
  await press(page, 'ControlOrMeta+f')
  await page.keyboard.type('bread')
  release()
  await expect(page.locator('[main-field]')).toHaveValue('bread')
  await expect.poll(texts(device)).toEqual(['Milk', 'Rye bread'])
})

test('a search that is entered at once opens its own result, and keys follow it', async ({
  page,
  device,
  note,
}) => {
  await device.add({ title: 'Bread', body: 'rye', age: 5 })
  await note.open('Milk')
  await press(page, 'ControlOrMeta+Shift+F')
  await page.keyboard.type('milk')
  await expect(page.getByRole('searchbox')).toHaveValue('milk')
  await expect(page.getByRole('option')).toHaveCount(1)
  slowDown(device)
  await press(page, 'ControlOrMeta+Shift+F')
  await page.keyboard.type('rye\n\n')
  await press(page, 'ControlOrMeta+End', 's')
  await expect.poll(texts(device)).toEqual(['ryes', 'Milk'])
})

test('Find takes the keys again while its bar is open', async ({ page, note }) => {
  await note.open('one two')
  await press(page, 'ControlOrMeta+f', 'o', 'Enter')
  await page.locator('.cm-line').click()
  await press(page, 'ControlOrMeta+End', '!', 'ControlOrMeta+f')
  await page.keyboard.type('two')
  await expect(page.locator('[main-field]')).toHaveValue('two')
  await note.becomes('one two!')
})

test('a new note’s title and text stay whole when the title is left at once', async ({
  page,
  device,
  note,
}) => {
  await note.open(source)
  slowDown(device)
  await followLink(page)
  await press(page, 'F2')
  await page.keyboard.type('Garden plan\nDig the beds')
  await expect.poll(async () => device.text(1)).toBe('Dig the beds')
  await expect.poll(async () => (await device.note(1))?.title).toBe('Garden plan')
})

test('a tentative note keeps its cursor when the list arrives', async ({ page, device, note }) => {
  await note.open('Milk')
  const release = holdBack(device, 'notes/summaries')
  await page.reload()
  await press(page, `${altKey}+n`)
  await page.keyboard.type('First')
  release()
  await expect(page.getByText('Loading notes…')).toHaveCount(0)
  await page.keyboard.type(' words')
  await expect.poll(texts(device)).toEqual(['Milk', 'First words'])
})

test('after a click on a tab, typing goes on in its note', async ({ page, device, note }) => {
  await note.open('Milk')
  await press(page, 'End', `${altKey}+t`, 'Enter')
  await page.keyboard.type('Bread')
  await expect(page.getByRole('tab', { name: /Bread/ })).toBeVisible()
  const release = holdBack(device, 'notes/open')
  await page.reload()
  await page.getByRole('tab', { name: /Milk/ }).click()
  await page.keyboard.type(' and eggs')
  release()
  await expect.poll(texts(device)).toEqual(['Milk and eggs', 'Bread'])
})

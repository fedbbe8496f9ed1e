import { expect, type Page } from '@playwright/test'
import { fail } from '../../src-shared/basics/outcome.ts'
import { test } from './support/device-fixture.ts'
import { never } from './support/window-proxy.ts'

/** Files and unsaved work in states that a real device rarely reaches: slow uploads, rejections, full storage, very many files. */

const text = (page: Page) => page.locator('.cm-content')
const promptsOnLeaving = (page: Page) =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))

interface Pasted {
  readonly names?: readonly string[]
  readonly texts?: Readonly<Record<string, string>>
}

function pasteOrDrop(
  page: Page,
  how: 'paste' | 'dragover' | 'drop',
  { names = [], texts = {} }: Pasted,
): Promise<void> {
  return text(page).evaluate(
    (target, { how, names, texts }) => {
      const png = (name: string) =>
        Uint8Array.from(`\x89PNG\r\n\x1a\n${name}`, (char) => char.charCodeAt(0))
      const data = new DataTransfer()
      for (const name of names)
        data.items.add(new File([name.endsWith('.png') ? png(name) : 'bytes'], name))
      for (const [type, value] of Object.entries(texts)) data.setData(type, value)
      const { right, bottom } = target.getBoundingClientRect()
      const at = { clientX: right - 2, clientY: bottom - 2, bubbles: true, cancelable: true }
      target.dispatchEvent(
        how === 'paste'
          ? new ClipboardEvent(how, { clipboardData: data, ...at })
          : new DragEvent(how, { dataTransfer: data, ...at }),
      )
    },
    { how, names, texts },
  )
}

test.beforeEach(async ({ page, device }) => {
  await device.add({ body: 'Soup\n' })
  device.proxy.responses['files/add'] = async ({ name }) => {
    if (name.startsWith('slow')) return never()
    if (name.startsWith('bad')) return fail({ kind: 'stopped', message: `No room for ${name}.` })
    return undefined
  }
  await page.goto(device.open)
  await expect(text(page)).toContainText('Soup')
  await text(page).press('ControlOrMeta+End')
})

test('leaving prompts at once when the tab cannot store unconfirmed edits', async ({
  page,
  device,
}) => {
  device.proxy.responses['notes/push'] = never
  await page.clock.setFixedTime(Date.now())
  await page.keyboard.type('a')
  expect(await promptsOnLeaving(page)).toBe(false)
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError')
    }
  })
  await page.keyboard.type('b')
  // A clock that is set back must not make the words look too new to store.
  await page.clock.setFixedTime(Date.now() - 3_600_000)
  expect(await promptsOnLeaving(page)).toBe(true)
})

test('leaving the page asks for confirmation while a file is being added', async ({
  page,
  device,
}) => {
  await pasteOrDrop(page, 'paste', { names: ['a.png'] })
  await expect.poll(device.text).toContain('a.png')
  await expect.poll(() => promptsOnLeaving(page)).toBe(false)
  await pasteOrDrop(page, 'paste', { names: ['slow.png'] })
  expect(await promptsOnLeaving(page)).toBe(true)
})

test('each of several added files is linked when stored, and every rejection is shown', async ({
  page,
  device,
}) => {
  await pasteOrDrop(page, 'paste', { names: ['a.png', 'b.png', 'slow.png'] })
  await expect.poll(device.text).toBe('Soup\n![](a.png)\n![](b.png)\n')
  await expect(page.getByText('Adding slow.png…')).toBeVisible()
  await pasteOrDrop(page, 'paste', { names: ['bad1', 'bad2'] })
  await expect(page.getByText('No room for bad1. No room for bad2.').first()).toBeVisible()
})

test('a pasted file wins over its name, path or URL, but not over other text', async ({
  page,
  device,
}) => {
  const beside = {
    'a.png': 'a.png',
    'b.png': 'C:\\My files\\b.png',
    'c.png': 'https://x.invalid/1',
  }
  for (const [name, text] of Object.entries(beside)) {
    await pasteOrDrop(page, 'paste', { names: [name], texts: { 'text/plain': text } })
    await expect.poll(device.text).toContain(`![](${name})`)
  }
  await pasteOrDrop(page, 'paste', { names: ['d.png'], texts: { 'text/plain': 'two cells' } })
  await expect.poll(device.text).toContain('two cells')
})

test('a picture dragged from a web page becomes a web picture', async ({ page, device }) => {
  await pasteOrDrop(page, 'drop', {
    texts: { 'text/html': '<a href="/"><img src="https://x.invalid/a(1)"></a>' },
  })
  await expect.poll(device.text).toContain('![](https://x.invalid/a%281%29)')
  await pasteOrDrop(page, 'drop', { texts: { 'text/uri-list': 'https://x.invalid/b.jpg?w=2' } })
  await expect.poll(device.text).toContain('![](https://x.invalid/b.jpg?w=2)')
})

test('a dragged file is accepted as soon as it enters an element', async ({ page }) => {
  const isAccepted = await page.evaluate(() => {
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File(['bytes'], 'a.csv'))
    const event = new DragEvent('dragenter', { dataTransfer, bubbles: true, cancelable: true })
    document.body.dispatchEvent(event)
    return event.defaultPrevented
  })
  expect(isAccepted).toBe(true)
})

test('the drop cursor disappears when a file is dropped', async ({ page }) => {
  await pasteOrDrop(page, 'dragover', { names: ['a.png'] })
  await expect(page.locator('.cm-dropCursor')).toHaveCount(1)
  await pasteOrDrop(page, 'drop', { names: ['a.png'] })
  await expect(page.locator('.cm-dropCursor')).toHaveCount(0)
})

test('a plain text among dropped pictures is imported, and the pictures are linked', async ({
  page,
  device,
}) => {
  await pasteOrDrop(page, 'drop', { names: ['a.png', 'list.txt'] })
  await expect.poll(device.text).toContain('![](a.png)')
  await expect
    .poll(() => JSON.stringify(device.proxy.requests('imports/add')))
    .toContain('list.txt')
})

const info = {
  path: 'a.pdf',
  hash: 'a'.repeat(64),
  size: 5,
  type: 'application/pdf',
  isTrashed: false,
  isHere: true,
  holders: 1,
  members: 3,
  on: ['Laptop'],
}

test('a deleted file says so in the note', async ({ page, device }) => {
  await device.attach('a.pdf', '%PDF-')
  // The file can be deleted once its name is committed.
  await expect.poll(() => device.api.files.mark('a.pdf', 'trashed')).toMatchObject({ ok: true })
  await page.keyboard.insertText('![](a.pdf)\n')
  await expect(text(page)).toContainText('Deleted. You can restore it')
})

test('the list shows every file, filters by name, and saves only files that this device has', async ({
  page,
  device,
}) => {
  device.proxy.responses['files/list'] = async () => [
    ...Array.from({ length: 5_000 }, (_, at) => ({ ...info, path: `${at}.pdf`, notes: [] })),
    { ...info, isHere: false, notes: (await device.notes()).map(({ id }) => id) },
  ]
  await page.getByRole('navigation').getByRole('button', { name: 'Attachments' }).click()
  const rows = page.locator('.file-grid li')
  await expect(page.getByText('5,001 files')).toBeVisible()
  await expect(rows.first()).toContainText('0.pdf')
  await page.locator('.files').press('End')
  await expect(page.getByText('a.pdf')).toBeInViewport()
  await expect(rows.last()).toHaveAttribute('aria-posinset', '5001')
  expect(await rows.count()).toBeLessThan(50)
  await page.getByLabel('Filter by file or note name').fill('4999.PDF')
  await expect(rows).toHaveText([/4999\.pdf/])
  await expect(rows.getByRole('button', { name: 'Save' })).toHaveCount(1)
  await page.getByLabel('Filter by file or note name').fill('soup')
  await expect(rows).toHaveText([/a\.pdf/])
  await expect(rows.getByRole('button', { name: /Save|Open/ })).toHaveCount(0)
})

test('the notice of an addition that was cut off can be dismissed', async ({ page, device }) => {
  await device.proxy.setStatus({ loss: 'Adding “a.png” was cut off.' })
  await expect(page.locator('.banner')).toContainText('OK')
  await page.getByRole('button', { name: 'OK', exact: true }).click()
  await expect(page.locator('.banner')).toHaveCount(0)
  expect(device.proxy.requests('status/dismiss')).toEqual(['loss'])
  await device.proxy.setStatus({ loss: 'Adding “b.png” was cut off.' })
  await expect(page.locator('.banner')).toContainText('b.png')
})

test('bidi control characters in file names are shown as symbols', async ({ page, device }) => {
  const turned = (name: string) => `${name}\u202egpj.exe`
  const shows = async (name: string) => {
    const visible = () =>
      page.evaluate(() => {
        const fields = [...document.querySelectorAll('input')].map(({ value }) => value)
        const hints = [...document.querySelectorAll<HTMLElement>('[title]')].map(
          ({ title }) => title,
        )
        return [document.body.innerText, document.title, ...fields, ...hints].join('\n')
      })
    await expect.poll(visible).toContain(`${name}•gpj.exe`)
    expect(await visible()).not.toContain('\u202e')
  }
  const body = '[Write](mailto:mira%E2%80%AEgpj.exe@example.org)\n'
  await device.add({ title: turned('title'), tags: [turned('tag')], body })
  device.proxy.responses['files/list'] = async () => [{ ...info, path: turned('file'), notes: [] }]
  await page.reload()
  await page.getByRole('option', { name: 'title•' }).click()
  const title = page.getByRole('textbox', { name: 'Title' })
  await expect(title).toHaveValue('title•gpj.exe')
  await title.focus()
  await expect(title).toHaveValue(turned('title')) // what is edited is the title itself
  await title.blur()
  await shows('tag')
  await text(page)
    .getByText('Write')
    .click({ modifiers: ['ControlOrMeta'] })
  await shows('mira')
  await page.keyboard.press('Escape')
  await pasteOrDrop(page, 'paste', { names: [turned('slow')] })
  await shows('slow')
  await page.getByRole('navigation').getByRole('button', { name: 'Attachments' }).click()
  await shows('file')
})

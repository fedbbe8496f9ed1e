import { expect, type Page, test } from '@playwright/test'
import { fail, ok } from '../../src-shared/base/outcome.ts'
import { type FakeMain, startFakeMain } from './support/fake-main.ts'
import { groups } from './support/worlds.ts'

/** Files and unsaved work in states that a real device rarely reaches: slow, refused, full, very many. */

let main: FakeMain

const text = (page: Page) => page.locator('.cm-content')
const never = () => new Promise<never>(() => {})
const asksOnLeaving = (page: Page) =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))

const body = () => [...main.notes.all.values()][0]?.text.toString()

interface Brought {
  readonly names?: readonly string[]
  readonly texts?: Readonly<Record<string, string>>
}

function bring(
  page: Page,
  how: 'paste' | 'drop',
  { names = [], texts = {} }: Brought,
): Promise<void> {
  return text(page).evaluate(
    (target, { how, names, texts }) => {
      const data = new DataTransfer()
      for (const name of names) data.items.add(new File(['bytes'], name))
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

test.beforeEach(async ({ page }) => {
  main = await startFakeMain(groups.allHere)
  main.notes.add({ body: 'Soup\n' })
  main.answers['files/add'] = async ({ name }) => {
    if (name.startsWith('slow')) return never()
    if (name.startsWith('bad')) return fail({ kind: 'stopped', message: `No room for ${name}.` })
    return ok({ link: name, name, type: 'image/png' })
  }
  await page.goto(main.open)
  await expect(text(page)).toContainText('Soup')
  await text(page).press('Control+End')
})

test.afterEach(() => main.close())

test('leaving prompts at once when the tab cannot store unconfirmed edits', async ({ page }) => {
  main.answers['notes/push'] = never
  await page.clock.setFixedTime(Date.now())
  await page.keyboard.type('a')
  expect(await asksOnLeaving(page)).toBe(false)
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError')
    }
  })
  await page.keyboard.type('b')
  // A clock that is set back must not make the words look too new to store.
  await page.clock.setFixedTime(Date.now() - 3_600_000)
  expect(await asksOnLeaving(page)).toBe(true)
})

test('leaving asks while a file is being added', async ({ page }) => {
  await bring(page, 'paste', { names: ['a.png'] })
  await expect.poll(body).toContain('a.png')
  await expect.poll(() => asksOnLeaving(page)).toBe(false)
  await bring(page, 'paste', { names: ['slow.png'] })
  expect(await asksOnLeaving(page)).toBe(true)
})

test('each of several added files is linked when stored, and every rejection is shown', async ({
  page,
}) => {
  await bring(page, 'paste', { names: ['a.png', 'b.png', 'slow.png'] })
  await expect.poll(body).toBe('Soup\n![](a.png)\n![](b.png)')
  await expect(page.getByText('Adding slow.png…')).toBeVisible()
  await bring(page, 'paste', { names: ['bad1', 'bad2'] })
  await expect(page.getByText('No room for bad1. No room for bad2.').first()).toBeVisible()
})

test('a pasted file wins over its name, path or URL, but not over other text', async ({ page }) => {
  const beside = {
    'a.png': 'a.png',
    'b.png': 'C:\\My files\\b.png',
    'c.png': 'https://x.invalid/1',
  }
  for (const [name, words] of Object.entries(beside)) {
    await bring(page, 'paste', { names: [name], texts: { 'text/plain': words } })
    await expect.poll(body).toContain(`![](${name})`)
  }
  await bring(page, 'paste', { names: ['d.png'], texts: { 'text/plain': 'two cells' } })
  await expect.poll(body).toContain('two cells')
})

test('a picture dragged from a web page becomes a web picture', async ({ page }) => {
  await bring(page, 'drop', {
    texts: { 'text/html': '<a href="/"><img src="https://x.invalid/a(1)"></a>' },
  })
  await expect.poll(body).toContain('![](https://x.invalid/a%281%29)')
  await bring(page, 'drop', { texts: { 'text/uri-list': 'https://x.invalid/b.jpg?w=2' } })
  await expect.poll(body).toContain('![](https://x.invalid/b.jpg?w=2)')
})

test('a plain text among dropped pictures is imported, and the pictures are linked', async ({
  page,
}) => {
  await bring(page, 'drop', { names: ['a.png', 'list.txt'] })
  await expect.poll(body).toContain('![](a.png)')
  await expect
    .poll(() => JSON.stringify(main.received.filter(({ call }) => call.includes('import'))))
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

test('a deleted file says so in the note', async ({ page }) => {
  main.answers['files/look'] = async () => [{ ...info, isTrashed: true }]
  await page.keyboard.insertText('![](a.pdf)\n')
  await expect(text(page)).toContainText('Deleted. You can restore it')
})

test('the list reaches every file, filters by name, and saves only what is here', async ({
  page,
}) => {
  main.answers['files/list'] = async () => [
    ...Array.from({ length: 500 }, (_, at) => ({ ...info, path: `${at}.pdf`, notes: [] })),
    { ...info, isHere: false, notes: [...main.notes.all.keys()] },
  ]
  await page.getByRole('navigation').getByRole('button', { name: 'Attachments' }).click()
  const rows = page.locator('.file-rows li')
  await expect(page.getByText('Show more')).toBeVisible()
  await page.getByText('Show more').click()
  await expect(rows).toHaveCount(501)
  await page.getByLabel('Filter by file or note name').fill('499.PDF')
  await expect(rows).toHaveText([/499\.pdf.*Save/])
  await page.getByLabel('Filter by file or note name').fill('soup')
  await expect(rows).toHaveText([/a\.pdf/])
  await expect(rows).not.toContainText('Save')
})

test('the notice of an addition that was cut off can be dismissed', async ({ page }) => {
  main.setStatus({ loss: 'Adding “a.png” was cut off.' })
  await expect(page.locator('.banner')).toContainText('OK')
  await page.getByRole('button', { name: 'OK', exact: true }).click()
  await expect(page.locator('.banner')).toHaveCount(0)
  expect(main.received).toContainEqual({ call: 'status/dismiss', ask: 'loss' })
  main.setStatus({ loss: 'Adding “b.png” was cut off.' })
  await expect(page.locator('.banner')).toContainText('b.png')
})

test('bidi control characters in file names are shown as symbols', async ({ page }) => {
  const turned = (name: string) => `${name}\u202egpj.exe`
  const shows = async (name: string) => {
    const shown = () =>
      page.evaluate(() => {
        const fields = [...document.querySelectorAll('input')].map(({ value }) => value)
        const hints = [...document.querySelectorAll<HTMLElement>('[title]')].map(
          ({ title }) => title,
        )
        return [document.body.innerText, document.title, ...fields, ...hints].join('\n')
      })
    await expect.poll(shown).toContain(`${name}•gpj.exe`)
    expect(await shown()).not.toContain('\u202e')
  }
  const body = '[Write](mailto:mira%E2%80%AEgpj.exe@example.org)\n'
  main.notes.add({ title: turned('title'), tags: [turned('tag')], body })
  main.answers['files/list'] = async () => [{ ...info, path: turned('file'), notes: [] }]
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
    .click({ modifiers: ['Control'] })
  await shows('mira')
  await page.keyboard.press('Escape')
  await bring(page, 'paste', { names: [turned('slow')] })
  await shows('slow')
  await page.getByRole('navigation').getByRole('button', { name: 'Attachments' }).click()
  await shows('file')
})

import { expect } from '@playwright/test'
import { wordKey } from './support/keys.ts'
import { expectAccessible, press, runCommand, test } from './support/open-note.ts'

const plan =
  '# Plan\n\n## Spring\n\nSow **beans**\n\n- Beds\n  - north\n\n### Tools\n\nSpade\n\n## Autumn\n\nHarvest'

test('headings and lists fold by their arrow and by key, and the text stays', async ({
  page,
  note,
}) => {
  await note.open(plan)
  const line = (text: string) => page.locator('.cm-line', { hasText: text })
  await line('Beds').hover()
  await page.getByRole('button', { name: 'Fold', exact: true }).click()
  await expect(line('north')).toHaveCount(0)
  await line('Spring').hover()
  await page.getByRole('button', { name: 'Fold', exact: true }).click()
  await expect(line('Spade')).toHaveCount(0)
  await expect(line('Harvest')).toBeVisible()
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Unfold', exact: true }).click()
  await line('Spade').click()
  await press(page, 'ControlOrMeta+.')
  await expect(line('Spade')).toHaveCount(0)
  await runCommand(page, 'Unfold all')
  await expect(line('north')).toBeVisible()
  await runCommand(page, 'Fold all')
  await expect(page.locator('.cm-line').filter({ hasText: /\w/ })).toHaveText([
    /Plan/,
    /Spring/,
    /Autumn/,
  ])
  await page.reload()
  await expect(line('Autumn')).toBeVisible()
  await expect(line('Harvest')).toHaveCount(0)
  expect(await note.text()).toBe(plan)
})

test('the outline and the word count follow the text', async ({ page, note }) => {
  await note.open(`---\nkind: plan\n---\n${plan.replace('Spade', 'Spade\n\n'.repeat(60))}`)
  await expect(page.locator('.word-count')).toHaveText('69 words')
  await press(page, 'ControlOrMeta+Shift+O')
  const headings = page.getByRole('list', { name: 'Outline' }).getByRole('button')
  await expect(headings).toHaveText(['Plan', 'Spring', 'Tools', 'Autumn'])
  await headings.last().click()
  await page.keyboard.type(' *rain*')
  await expect(page.locator('.cm-line', { hasText: 'Autumn' })).toBeInViewport()
  await expect(headings.last()).toHaveText('Autumn rain')
  await press(page, 'Shift+Home')
  await expect(page.locator('.word-count')).toHaveText('2 of 70 words')
  await expectAccessible(page)
})

test('the slash menu inserts blocks, and leaves paths alone', async ({ page, note }) => {
  await note.open('')
  const menu = page.locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)')
  const choose = async (typed: string, label: string) => {
    await page.keyboard.type(typed)
    await expect(menu.getByRole('option').first()).toContainText(label)
    await press(page, 'Enter')
  }
  await page.keyboard.type('/')
  await expect(menu.getByRole('option')).toHaveCount(18)
  await expectAccessible(page)
  await choose('h2', 'Heading 2')
  await page.keyboard.type('Jobs\nsee /usr and/tab\n')
  await choose('/todo', 'Checklist')
  await page.keyboard.type('Dig ')
  await choose('/table', 'Table')
  await press(page, 'A', 'Tab', 'B')
  await note.becomes(
    '## Jobs\nsee /usr and/tab\n- [ ] Dig \n\n| A | B |  |\n| --- | --- | --- |\n|  |  |  |\n|  |  |  |',
  )
})

test('the toolbar over a selection formats it', async ({ page, note }) => {
  await note.open('First line\n\nSow beans')
  await press(page, 'ControlOrMeta+End', `${wordKey}+Shift+ArrowLeft`)
  const tool = (name: string) =>
    page.getByRole('toolbar', { name: 'Formatting' }).getByRole('button', { name })
  await tool('Bold').click()
  await tool('Highlight').click()
  await tool('Checklist').click()
  await note.becomes('First line\n\n- [ ] Sow **==beans==**')
  await expect(tool('Bold')).toHaveAttribute('aria-pressed', 'true')
  await expectAccessible(page)
  await tool('Highlight').click()
  await tool('Heading 2').click()
  await note.becomes('First line\n\n## Sow **beans**')
  await press(page, 'ArrowRight')
  await expect(tool('Bold')).toHaveCount(0)
})

test('Vim keys load when they are chosen, and work in tables too', async ({ page, note }) => {
  const loaded: string[] = []
  page.on('request', (request) => loaded.push(request.url()))
  const table = '| a | b |\n| - | - |\n| c | d |\n| e | f |'
  await note.open(`one two\nthree\n\n${table}`)
  expect(loaded.filter((url) => /vim|to-markdown|paper/.test(url))).toEqual([])
  const useVim = async (isOn: boolean) => {
    await page.getByRole('button', { name: 'Settings' }).click()
    await page.getByRole('tab', { name: 'Editor' }).click()
    await page.getByLabel('Vim key bindings').setChecked(isOn)
    await press(page, 'Escape')
    await page.locator('.cm-content').focus()
  }
  await useVim(true)
  await expect(page.getByText('--NORMAL--')).toBeVisible()
  await page.keyboard.type('dwjddu')
  await page.keyboard.type('ggA!')
  await press(page, 'Escape')
  await page.keyboard.type('jjjj$0ix')
  await press(page, 'Escape')
  await page.keyboard.type('jdd')
  await note.becomes('two!\nthree\n\n| a | b |\n| - | - |\n| xc | d |')
  await page.reload()
  await expect(page.getByText('--NORMAL--')).toBeVisible()
  await useVim(false)
  await expect(page.getByText('--NORMAL--')).toHaveCount(0)
})

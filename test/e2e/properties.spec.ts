import { expect, type Page } from '@playwright/test'
import { ownWindow, shareWindow } from './support/device-fixture.ts'
import { expectAccessible, press, test } from './support/open-note.ts'

shareWindow()

const film = `---
# from the archive
title:   'Blade Runner'   # the final cut
cast:
  - "[[Harrison Ford]]"
tags: [film, noir]
rating: 7
seen: false
last: 2023-09-14
url: https://example.org/film
crew:
  music: Vangelis
---
Notes`

const field = (page: Page, name: string) => page.getByLabel(name, { exact: true })

test('each type of property is edited in its row, and only its value changes', async ({
  page,
  note,
}) => {
  await note.open(film)
  await expect(page.locator('.property')).toHaveCount(8)
  await expectAccessible(page)
  expect(await note.text()).toBe(film)
  await field(page, 'title').click()
  await press(page, 'End')
  await page.keyboard.type(": it's\n")
  await note.becomes(film.replace("Runner'", "Runner: it''s'"))
  await field(page, 'title').click()
  await press(page, 'End', 'Space', 'o')
  await note.insertElsewhere('Blade', 'The ')
  await expect(field(page, 'title')).toHaveValue("The Blade Runner: it's o")
  await page.keyboard.type('k')
  await field(page, 'rating').fill('8.5')
  await field(page, 'seen').click()
  await field(page, 'last').fill('2024-02-29')
  await field(page, 'Add to cast').click()
  await page.keyboard.type('[[Sean Young]]\n')
  await page.getByRole('button', { name: 'Remove film' }).click()
  await page.keyboard.type('a, b\n')
  const edited = film
    .replace("Blade Runner'", "The Blade Runner: it''s ok'")
    .replace('rating: 7', 'rating: 8.5')
    .replace('false', 'true')
    .replace('2023-09-14', '2024-02-29')
    .replace('Ford]]"', 'Ford]]"\n  - "[[Sean Young]]"')
    .replace('[film, noir]', '[noir, "a, b"]')
  await note.becomes(edited)
  await press(page, 'ControlOrMeta+z')
  await note.becomes(edited.replace(', "a, b"', ''))
  await page.getByRole('button', { name: 'https://example.org/film' }).click()
  await expect(page.getByRole('dialog')).toContainText('example.org')
})

test('properties are added, renamed, retyped and removed by keyboard and menu', async ({
  page,
  note,
}) => {
  await note.open('Notes')
  await press(page, 'ControlOrMeta+;')
  await page.keyboard.type('status\nto do: soon\n')
  await note.becomes('---\nstatus: "to do: soon"\n---\nNotes')
  await press(page, 'Enter')
  await page.keyboard.type('status\n')
  await expect(page.getByRole('alert')).toContainText('“status” already')
  await page.keyboard.type('2\n5')
  await field(page, 'Name of status2').fill('stars')
  await press(page, 'Enter', 'End', '0', 'Enter')
  await note.becomes('---\nstatus: "to do: soon"\nstars: 50\n---\nNotes')
  const choose = async (name: string, item: string) => {
    await field(page, `Options for ${name}`).click()
    await page.getByRole('menuitem', { name: item }).click()
  }
  await choose('status', 'Number')
  await expect(page.getByRole('alert')).toContainText('can’t be converted to “Number”')
  await choose('status', 'List')
  await choose('stars', 'Remove property')
  await note.becomes('---\nstatus:\n  - "to do: soon"\n---\nNotes')
  await choose('status', 'Remove property')
  await note.becomes('Notes')
})

test('the text’s keys stay out of the panel, which folds', async ({ page, note }) => {
  await note.open('---\nrating: 7\n---')
  await page.keyboard.type('One')
  await press(page, 'ControlOrMeta+Home', 'Backspace', 'ArrowLeft', 'Alt+ArrowUp', '>')
  await note.becomes('---\nrating: 7\n---\n>One')
  await press(page, 'Backspace', 'ArrowUp', 'ArrowUp')
  await expect(field(page, 'rating')).toBeFocused()
  await press(page, 'ArrowUp', 'Enter')
  await expect(page.locator('.property')).toHaveCount(0)
  await press(page, 'ArrowDown', '!')
  await note.becomes('---\nrating: 7\n---\nOne\n!')
  await page.reload()
  await expect(page.getByRole('button', { name: 'Properties' })).toHaveAttribute(
    'aria-expanded',
    'false',
  )
})

test('invalid YAML stays as source until it is fixed and the cursor leaves it', async ({
  page,
  note,
}) => {
  await note.open('---\nup: [one\n---\nNotes')
  await expect(page.locator('[data-problem]')).toHaveAttribute('data-problem', /isn’t valid YAML/)
  await page.locator('.cm-line', { hasText: 'up: [one' }).click()
  await press(page, 'End', ']')
  await expect(page.locator('.cm-line', { hasText: 'up: [one]' })).toBeVisible()
  await press(page, 'ControlOrMeta+End')
  await expect(page.locator('.property-chip')).toHaveText('one')
  await note.open('')
  await page.keyboard.type('---\nby: hand\n---\nText')
  await expect(field(page, 'by')).toHaveValue('hand')
  await note.becomes('---\nby: hand\n---\nText')
})

test(
  'chips, sidebar and search show own and property tags as one set, and each tag once',
  ownWindow,
  async ({ page, device }) => {
    const id = await device.add({ body: '---\ntags: [home, Garden]\n---\nRoof', tags: ['urgent'] })
    await device.add({ body: 'Soup', tags: ['food'], age: 1 })
    await page.goto(device.open)
    const sidebar = page.getByRole('navigation', { name: 'Notes' })
    await expect(page.locator('.properties')).toContainText(/home.*Garden.*urgent/)
    await expect(page.locator('.tag-name')).toHaveCount(0)
    await page.getByRole('button', { name: /^Properties/ }).click()
    await expect(page.getByRole('button', { name: /^Remove tag / })).toHaveCount(3)
    for (const name of [/^home/, /^Garden/, /^urgent/])
      await expect(sidebar.getByRole('button', { name })).toHaveCount(1)
    await page.getByRole('searchbox').fill('tag:garden')
    await expect(page.getByRole('option')).toHaveText([/Roof/])
    await page.getByRole('button', { name: 'Remove tag home' }).click()
    await expect.poll(() => device.text(id)).toBe('---\ntags: [Garden, urgent]\n---\nRoof')
    await expect(sidebar.getByRole('button', { name: /^home/ })).toHaveCount(0)
  },
)

test('names and values that other notes use are suggested', ownWindow, async ({ page, device }) => {
  await device.add({ body: '---\nRating: 7\nstatus: Published, twice\n---\nOld', age: 1 })
  const id = await device.add({ body: 'New' })
  await page.goto(device.open)
  await page.locator('.cm-content').press('ControlOrMeta+;')
  const options = page.getByRole('listbox', { name: 'Suggestions' }).getByRole('option')
  await page.keyboard.type('at')
  await expect(options).toHaveText(['Rating', 'status'])
  await options.last().click()
  await expect(field(page, 'status')).toBeFocused()
  await page.keyboard.type('pub')
  await expect(options).toHaveText(['Published, twice'])
  await press(page, 'ArrowDown', 'Enter')
  await expect.poll(() => device.text(id)).toMatch(/^---\nstatus: "?Published, twice"?\n---\nNew$/)
})

test(
  'the slash menu says why a note with TOML gets no property',
  ownWindow,
  async ({ page, device }) => {
    const body = '+++\ntitle = "Roof"\n+++\n\n'
    const id = await device.add({ body })
    await page.goto(device.open)
    await page.locator('.cm-content').press('ControlOrMeta+End')
    await page.keyboard.type('/prop')
    await page.getByRole('option', { name: 'Property', exact: true }).click()
    await expect(page.locator('.notice')).toContainText('front matter is TOML')
    await expect.poll(() => device.text(id)).toBe(body)
  },
)

/** [H32] Conflicts about one passage are one review, and those about neighboring passages are chosen one by one. */
import { describe, expect, test } from 'vitest'
import { Devices, desk, laptop, phone, shapes, shownVersions, tablet } from './devices.ts'

/** Each shown version as its devices and its numbers. */
function summaryOf(review, at = 0): string[] {
  return shownVersions(review, review.places[at]).map(
    ({ deviceIds, text }) => `${deviceIds}: ${text.match(/\d{3}/g)}`,
  )
}

function choiceOf(review, value: string, at = 0) {
  return shownVersions(review, review.places[at]).find(({ text }) => text.includes(value)).choice
}

describe.each(Object.entries(shapes))('in %s', (_, shape) => {
  const note = (budget: string, rent = '500') =>
    shape([
      ['Budget', budget],
      ['Rent', rent],
      ['Deposit', '700'],
    ])

  /** These devices each write their value over 100, and sync in this order. */
  function written(...entries: [id: string, value: string][]): Devices {
    const devices = new Devices(note('100'))
    for (const [id, value] of entries) devices.write(id, note(value))
    return devices.meet(...entries.map(([id]) => id))
  }

  async function chooseValue(devices: Devices, id: string, value: string): Promise<void> {
    const [review, ...more] = await devices.reviews(id)
    expect(more).toEqual([])
    await devices.choose(id, review.id, 'done', [choiceOf(review, value)])
  }

  async function expectEnd(devices: Devices, text: string): Promise<void> {
    expect(devices.text).toBe(text)
    expect(await devices.sync(laptop).reviews()).toEqual([])
  }

  function twice(...order: string[]): Devices {
    const devices = written([laptop, '200'], [desk, '300'])
    return devices
      .replace(laptop, '300', '310')
      .replace(desk, '300', '320')
      .meet(...order)
  }

  test.each([
    [laptop, desk],
    [desk, laptop],
  ])('a second conflict joins the first, if %s syncs before %s', async (...order) => {
    const [review] = await twice(...order).reviews()
    expect(summaryOf(review).sort()).toEqual([`${laptop}: 200`, `${laptop}: 310`, `${desk}: 320`])
    for (const value of ['200', '310', '320']) {
      const devices = twice(...order)
      await chooseValue(devices, desk, value)
      await expectEnd(devices.sync(desk), note(value))
    }
    for (const [side, id] of [
      ['mine', review.deviceId],
      ['theirs', review.others[0]],
    ]) {
      const devices = await twice(...order).choose(laptop, review.id, side)
      await expectEnd(devices.sync(laptop), note(id === laptop ? '310' : '320'))
    }
  })

  test('four devices get one review, with a version for each', async () => {
    const entries = [
      [laptop, '200'],
      [desk, '300'],
      [phone, '999'],
      [tablet, '400'],
    ]
    for (const count of [3, 4]) {
      const writers = entries.slice(0, count)
      const [review] = await written(...writers).reviews()
      expect(summaryOf(review)).toEqual(writers.map(([id, value]) => `${id}: ${value}`))
      for (const [id, value] of writers) {
        const devices = written(...writers)
        await chooseValue(devices, id, value)
        await expectEnd(devices.sync(id), note(value))
      }
    }
  })

  test('keeping all resolves every record, and leaves the text', async () => {
    const devices = written([laptop, '200'], [desk, '300'], [phone, '999'])
    const { text } = devices
    await devices.choose(desk, (await devices.reviews())[0].id, 'both')
    await expectEnd(devices.sync(desk), text)
  })

  test('of two reviews at once, the one that syncs first holds', async () => {
    const devices = written([laptop, '200'], [desk, '300'], [phone, '999'])
    await chooseValue(devices, laptop, '200')
    await chooseValue(devices, desk, '300')
    await expectEnd(devices.sync(desk, laptop), note('300'))
    expect(devices.of(laptop).text).toBe(note('300'))
  })

  test.each(['200', '300'])(
    'a device that returns after %s was chosen meets only that',
    async (first) => {
      for (const last of [first, '999']) {
        const devices = written([laptop, '200'], [desk, '300']).write(phone, note('999'))
        await chooseValue(devices, laptop, first)
        const [review] = await devices.meet(laptop, phone).reviews()
        expect(summaryOf(review)).toEqual([
          `${first === '200' ? laptop : desk}: ${first}`,
          `${phone}: 999`,
        ])
        await chooseValue(devices, phone, last)
        await expectEnd(devices.sync(phone), note(last))
      }
    },
  )

  test.each(['200', '300'])('an offline choice of %s meets a third version', async (first) => {
    for (const last of [first, '999']) {
      const devices = written([laptop, '200'], [desk, '300']).write(phone, note('999'))
      await chooseValue(devices, laptop, first)
      devices.meet(phone, laptop)
      await chooseValue(devices, phone, last)
      await expectEnd(devices.sync(phone), note(last))
    }
  })

  test('a choice that is undone leaves the merge open that the winner did not know', async () => {
    const devices = written([laptop, '200'], [desk, '300']).write(phone, note('999'))
    await chooseValue(devices, laptop, '200')
    await chooseValue(devices.sync(phone), phone, '300')
    devices.meet(laptop, phone)
    await chooseValue(devices, phone, '999')
    await expectEnd(devices.sync(phone), note('999'))
  })

  test('a third device is not named for what it did not write', async () => {
    const devices = new Devices(note('100')).write(laptop, note('200')).write(phone, note('999'))
    devices.replace(desk, '700', '750').meet(laptop, desk, phone)
    const [review] = await devices.reviews()
    expect(summaryOf(review)).toEqual([`${laptop}: 200`, `${phone}: 999`])
  })

  test('neighbors are chosen one by one, and keep their order', async () => {
    for (const budget of ['200', '300']) {
      for (const rent of ['600', '650']) {
        const devices = new Devices(note('100'))
        devices.write(laptop, note('200', '600')).write(desk, note('300', '650')).meet(laptop, desk)
        const [review] = await devices.reviews()
        expect(summaryOf(review, 1)).toEqual([`${laptop}: 600`, `${desk}: 650`])
        await devices.choose(desk, review.id, 'done', [
          choiceOf(review, budget),
          choiceOf(review, rent, 1),
        ])
        await expectEnd(devices.sync(desk), note(budget, rent))
      }
    }
  })
})

const three = (base: string, ...texts: string[]): Devices => {
  const devices = new Devices(base)
  for (const [at, id] of [laptop, desk, phone].entries()) devices.write(id, texts[at] ?? base)
  return devices.meet(laptop, desk, phone)
}

async function textAfter(devices: Devices, choose: (review) => unknown[]): Promise<string> {
  const [review] = await devices.reviews()
  return (await devices.choose(laptop, review.id, 'done', choose(review))).sync(laptop).text
}

test('neighboring paragraphs have ranges that do not overlap, and can be kept or typed over', async () => {
  const plan = (budget: number, rent: number) => `Budget is ${budget}\n\nRent is ${rent}\n`
  const merged = () => three(plan(100, 500), plan(200, 600), plan(300, 650))
  expect(await merged().reviews()).toMatchObject([
    {
      places: [
        { now: 'Budget is 200', elsewhere: [{ now: 'Budget is 300' }] },
        { now: 'Rent is 600', elsewhere: [{ now: 'Rent is 650' }] },
      ],
    },
  ])
  expect(await textAfter(merged(), () => ['both', 'mine'])).toBe(
    'Budget is 200\nBudget is 300\n\nRent is 650\n',
  )
  expect(await textAfter(merged(), () => ['mine', { text: 'Rent is 625' }])).toBe(plan(300, 625))
})

test('words that were added between two conflicts stay with the older version too', async () => {
  const devices = three('Budget is 100\n', 'Budget is 200\n', 'Budget is 300\n')
  devices.replace(desk, '300', '300 with tax').meet(desk, laptop)
  devices.replace(laptop, '300', '310').replace(desk, '300', '320').meet(laptop, desk)
  expect(await textAfter(devices, (review) => [choiceOf(review, '200')])).toBe(
    'Budget is 200 with tax\n',
  )
})

test('a version that was retyped later stays on its own line', async () => {
  const devices = three('Budget is 100\n', 'Budget is 200\n', 'Budget is 300\n')
  devices.replace(laptop, '300', '350')
  expect(await textAfter(devices, () => ['theirs'])).toBe('Budget is 200\nBudget is 350\n')
})

test('a property that was retyped later never gets two values', async () => {
  const note = (value: number) => `---\nbudget: ${value}\n---\n`
  const retyped = () => three(note(100), note(200), note(300)).replace(laptop, '300', '350')
  expect(await textAfter(retyped(), () => ['theirs'])).toBe(note(200))
  expect(await textAfter(retyped(), () => ['mine'])).toBe(note(350))
})

test('of three rows, the chosen one gets the cell that only another device changed', async () => {
  const table = (who: string, paid: number) => `| Who | Paid |\n|---|---|\n| ${who} | ${paid} |\n`
  const devices = three(
    table('Ann', 100),
    table('Ann Lee', 200),
    table('Ann', 300),
    table('Ann', 999),
  )
  expect(await textAfter(devices, (review) => [choiceOf(review, '999')])).toBe(
    table('Ann Lee', 999),
  )
})

test('versions that were all deleted by hand come back on a line of their own', async () => {
  const list = (budget: string) => `- tea\n${budget}- figs\n`
  const devices = three(...['100', '200', '300'].map((each) => list(`- Budget ${each}\n`)))
  devices.write(laptop, list(''))
  expect(await textAfter(devices, () => ['mine'])).toBe(list('- Budget 300\n'))
})

test('a side that was chosen before another merge joined the conflict is refused', async () => {
  const devices = three('Budget is 100\n', 'Budget is 200\n', 'Budget is 300\n', 'Budget is 999\n')
  await expect(devices.choose(laptop, '3', 'mine')).rejects.toThrow('other versions now')
  await expect(devices.choose(laptop, '4', 'done', [{ version: '9' }])).rejects.toThrow(
    'other versions now',
  )
  await devices.choose(laptop, '3', 'both')
  expect((await devices.reviews()).map((each) => summaryOf(each))).toEqual([
    [`${laptop}: 200`, `${desk}: 300`, `${phone}: 999`],
  ])
})

test('“mine” is a device that has a version in every conflict of the review', async () => {
  const plan = (budget: number, rent: number) =>
    `Budget is ${budget}\n\nAsk Ann\n\nRent is ${rent}\n`
  const devices = three(plan(100, 500), plan(200, 600), plan(300, 650), plan(999, 500))
  const [review] = await devices.reviews()
  expect(review).toMatchObject({ deviceId: desk })
  expect((await devices.choose(laptop, review.id, 'mine')).sync(laptop).text).toBe(plan(300, 650))
})

test.each([
  ['split', 'We meet on Tuesday. It is at the station. Bring the maps.\n'],
  ['joined with the next', 'We meet on Tuesday at the station and bring the maps.\n'],
])('a sentence that one of three devices %s can be chosen in each wording', async (_, own) => {
  const plan = (day: string) => `We meet on ${day} at the station. Bring the maps.\n`
  const texts = [plan('Friday'), plan('Sunday'), own]
  for (const [at, day] of ['Friday', 'Sunday', 'Tuesday'].entries()) {
    const devices = three(plan('Monday'), ...texts)
    expect(await textAfter(devices, (review) => [choiceOf(review, day)])).toBe(texts[at])
  }
})

describe('a nested list that is listed whole, with later conflicts inside it', () => {
  function reunited(): Devices {
    const entries = [
      ['Budget', '101'],
      ['Rent', '108'],
      ['Deposit', '115'],
    ]
    const devices = new Devices(shapes.parents(entries))
    devices.replace(phone, '108', '122').replace(tablet, '108', '129').replace(tablet, '115', '136')
    devices.meet(laptop, tablet, phone, desk)
    devices.replace(laptop, '101', '143').replace(laptop, '129', '150\n- Museum is 157')
    devices.replace(desk, '101', '164').replace(desk, '122', '171')
    devices.replace(phone, '122', '178').replace(phone, '- Budget', '- Hotel is 185\n- Budget')
    return devices.replace(tablet, '122', '192').meet(phone, tablet, laptop, desk)
  }

  test.each(['171', '178', '192'])('is one review, which leaves only the rent %s', async (rent) => {
    for (const budget of ['143', '164']) {
      const devices = reunited()
      const [review, ...more] = await devices.reviews()
      expect(more).toEqual([])
      const choices = [choiceOf(review, rent), choiceOf(review, budget, 1)]
      await devices.choose(laptop, review.id, 'done', choices)
      const lines = devices.sync(laptop).text.split('\n')
      expect(lines.filter((line) => line !== '- Museum is 157')).toEqual([
        '- Hotel is 185',
        `- Budget is ${budget}`,
        '  - ask Ann',
        '- Rent is 150',
        `- Rent is ${rent}`,
        '  - ask Ann',
        '- Deposit is 136',
        '  - ask Ann',
        '',
      ])
      expect(lines).toContain('- Museum is 157')
      expect(await devices.reviews()).toEqual([])
    }
  })

  test('takes a choice within it over into a text that is typed for it', async () => {
    const devices = reunited()
    const [review] = await devices.reviews()
    const retyped = (text: string) => text.replace(/- Rent is 1(?:78|92|71)\n/g, '')
    const expected = retyped(devices.text).replace('- Budget is 143\n', '')
    const choices = [{ text: retyped(review.places[0].now) }, choiceOf(review, '164', 1)]
    await devices.choose(laptop, review.id, 'done', choices)
    expect(devices.sync(laptop).text).toBe(expected)
  })
})

test.each([
  ['200', '- Rent is 200\n- Taxi is 550'],
  ['300', '- Rent is 300, Taxi is 500'],
  ['999', '- Rent is 999\n- Taxi is 550'],
])('a third wording within lines that a device joined is one review: %s', async (value, lines) => {
  const note = (items: string) => `Plan\n\n${items}\n- End\n`
  const devices = new Devices(note('- Rent is 100\n- Taxi is 500'))
  devices.write(laptop, note('- Rent is 200\n- Taxi is 550'))
  devices.write(desk, note('- Rent is 300, Taxi is 500')).replace(phone, '100', '999')
  const [review, ...more] = await devices.meet(laptop, desk, phone).reviews()
  expect(more).toEqual([])
  await devices.choose(laptop, review.id, 'done', [choiceOf(review, value)])
  expect(devices.sync(laptop).text).toBe(note(lines))
})

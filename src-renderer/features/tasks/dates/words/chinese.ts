import { months, type Rewrites, weekdays } from './rewrites.ts'

const digits = '零一二三四五六七八九'
const week = '(?:周|星期|礼拜)'
const units: Readonly<Record<string, string>> = {
  分钟: 'minutes',
  小时: 'hours',
  天: 'days',
  周: 'weeks',
  月: 'months',
  年: 'years',
}
const unit = `(\\d+) ?个? ?(${Object.keys(units).join('|')})`

/** Up to 99. Two figures in a row, as in 两三天, are a guess and no number. */
function numberOf(written: string): string {
  const figures = written.replace('两', '二').replace(/^零(?=.)/, '')
  const found = /^(?:([^十]?)十)?([^十])?$/.exec(figures)
  if (found === null) return written
  const [, tens, ones = '零'] = found
  const count = (tens === undefined ? 0 : 10 * digits.indexOf(tens || '一')) + digits.indexOf(ones)
  return written.startsWith('零') ? `0${count}` : String(count)
}

function weekdayOf(figure: string): string {
  return weekdays['一二三四五六'.indexOf(figure)] ?? 'sunday'
}

export const chinese: Rewrites = [
  [new RegExp(week, 'g'), '周'],
  [/ ?周 ?([一二三四五六日天])/g, (_, figure) => `周 ${weekdayOf(figure)}`],
  [/[和、] ?(?:周 )?/g, 'and'],
  [/半个?小时/g, '30分钟'],
  [/一刻/g, '15分'],
  [/三刻/g, '45分'],
  [/[零一二两三四五六七八九十]+/g, numberOf],

  [new RegExp(`每 ?${unit}`, 'g'), (_, count, name) => `every ${count} ${units[name]}`],
  [new RegExp(`${unit} ?[以之]?[后内]`, 'g'), (_, count, name) => `in ${count} ${units[name]}`],
  [new RegExp(`${unit} ?[以之]?前`, 'g'), (_, count, name) => `${count} ${units[name]} ago`],
  [/[以之]?前$/g, ''],

  [/(\d+) ?[点时] ?半/g, '$1:30'],
  [/(\d+) ?[点时] ?(\d\d) ?分?/g, '$1:$2'],
  [/(\d+) ?[点时] ?(\d) ?分/g, '$1:0$2'],
  [/(\d+) ?[点时][钟整]?/g, '$1 oclock'],
  [/([今明昨每])([早晚])上?/g, '$1天$2上'],
  [/上午(?= ?12)|中午/g, 'noon'],
  [/凌晨|早上|早晨|清晨|上午/g, 'morning'],
  [/下午/g, 'afternoon'],
  [/傍晚/g, 'evening'],
  [/晚上|夜里|半夜|深夜/g, 'night'],

  [/今[天日]/g, 'today'],
  [/明[天日]/g, 'tomorrow'],
  [/大后天/g, 'in 3 days'],
  [/后天/g, 'in 2 days'],
  [/昨天/g, 'yesterday'],
  [/前天/g, '2 days ago'],
  [
    /(?:(\d{4}) ?年 ?)?(?<!\d)(1[0-2]|0?[1-9]) ?月 ?(\d\d?)(?![\d:]) ?[日号]?/g,
    (_, year, month, day) => `${months[Number(month) - 1]} ${day}th ${year ?? ''}`,
  ],
  [/(?<!\d)(1[0-2]|[1-9]) ?月[底末]/g, (_, month) => `end ${months[Number(month) - 1]}`],
  [/(\d+) ?[日号]/g, '$1th'],
  [/每个? ?工作日/g, 'every weekday'],
  [/每[天日]/g, 'every day'],
  [/每个? ?周/g, 'every week'],
  [/每个?月/g, 'every month'],
  [/每年/g, 'every year'],
  [/下个? ?周 ?末/g, 'next week saturday'],
  [/(?:[这本]个? ?)?周 ?末/g, 'weekend'],
  [/下下个? ?周/g, 'week after next'],
  [/下个? ?周/g, 'next week'],
  [/上个? ?周/g, 'last week'],
  [/[这本]个? ?周/g, 'this week'],
  [/周(?= \w+day)/g, ''],
  [/下个?月[底末]/g, 'end next month'],
  [/(?:[这本]个?)?月[底末]/g, 'end month'],
  [/下个?月/g, 'next month'],
  [/[这本]个?月/g, 'this month'],
  [/今?年底/g, 'end year'],
  [/明年/g, 'next year'],
]

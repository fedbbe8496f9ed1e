import { inOrder, months, oneToTwelve, type Rewrites, weekdays, word } from './rewrites.ts'

const weekday = '(?:mon|diens|donners|frei|sams|sonn)tag|mittwoch|sonnabend'
const ending = 'e[mnrs]?'

export const german: Rewrites = [
  [/,/g, ''],
  [word(`(${weekday})(morgen|früh|(?:vor|nach)?mittag|abend|nacht)`), '$1 $2'],
  [word(`(${weekday})s`), 'jeden $1'],
  // Behind a day, "morgen" is the morning.
  [word(`(${weekday}|heute|gestern|(?:über)?morgen|jeden|am) morgen`), '$1 früh'],
  [word('(?:in der )?frühe?|morgens|vormittags?'), 'morning'],
  [word('mittags?'), 'noon'],
  [word('nachmittags?'), 'afternoon'],
  [word('abends?'), 'evening'],
  [word('(?:in der )?nachts?'), 'night'],
  [word('mitternacht'), 'midnight'],

  [word('einer halben stunde'), '30 minutes'],
  [word('einer viertelstunde'), '15 minutes'],
  ...inOrder(
    `ein(?:s|${ending})? zwei drei vier fünf sechs sieben acht neun zehn elf zwölf`,
    oneToTwelve,
  ),
  [/(\d\d?)\.(\d\d) ?uhr/g, '$1:$2'],
  [/\bum (\d\d?)\.(\d\d)(?![.\d])/g, 'at $1:$2'],
  [/(\d\d?) ?uhr (\d\d)$/g, '$1:$2'],
  [/uhr\b/g, 'oclock'],
  [word('um|gegen'), 'at'],
  [word('halb'), 'half to'],
  [word('viertel vor|dreiviertel'), 'quarter to'],
  [word('viertel nach'), 'quarter past'],

  ...inOrder(
    'mo(?:ntag|\\.)? di(?:enstag|\\.)? mi(?:ttwoch|\\.)? do(?:nnerstag|\\.)? fr(?:eitag|\\.)? sa(?:mstag|\\.)?|sonnabend so(?:nntag|\\.)?',
    weekdays,
  ),
  [/(\d+\.)(?=[a-z])/g, '$1'],
  ...inOrder(
    'jan(?:uar|\\.)?|jänner feb(?:ruar|\\.)? märz|mrz\\.? apr(?:il|\\.)? mai jun[i.]? jul[i.]? aug(?:ust|\\.)? sept?(?:ember|\\.)? okt(?:ober|\\.)? nov(?:ember|\\.)? dez(?:ember|\\.)?',
    months,
  ),
  [
    word('(\\d\\d?)\\. ?(0?[1-9]|1[0-2])(?:\\.(?:(?:20)?(\\d\\d))?)?'),
    (_, day, month, year) => `${day} ${months[Number(month) - 1]} ${year ? `20${year}` : ''}`,
  ],
  [word('(\\d\\d?)\\.'), '$1th'],

  [word('heute'), 'today'],
  [word('morgen'), 'tomorrow'],
  [word('übermorgen'), 'in 2 days'],
  [word('gestern'), 'yesterday'],
  [word('vorgestern'), '2 days ago'],
  [word('am|bis|zum|den|der|des|im'), ''],
  [word(`übernächst${ending} woche`), 'week after next'],
  [word(`übernächst${ending} (\\w+day)`), '$1 week after next'],
  [word(`nächst${ending}|kommend${ending}(?= woche(?!n)| monat| jahr)`), 'next'],
  [word(`(?:dies|kommend)${ending}`), 'this'],
  [word(`(?:letzt|vergangen|vorig)${ending}`), 'last'],
  [word('monatsende'), 'end month'],
  [word('jahresende'), 'end year'],
  [word('ende'), 'end'],
  [word('wochenende'), 'weekend'],
  [word('minuten?'), 'minutes'],
  [word('stunden?'), 'hours'],
  [word('tag'), 'day'],
  [word('tagen?'), 'days'],
  [word('woche'), 'week'],
  [word('wochen'), 'weeks'],
  [word('monats?'), 'month'],
  [word('monaten?'), 'months'],
  [word('jahr(?:es)?'), 'year'],
  [word('jahren?'), 'years'],
  [word('vor (\\d+ \\w+)'), '$1 ago'],

  [word(`jed${ending} zweit${ending}`), 'every other'],
  [word(`jed${ending}|alle`), 'every'],
  [word('täglich'), 'every day'],
  [word('wöchentlich'), 'every week'],
  [word('monatlich'), 'every month'],
  [word('jährlich'), 'every year'],
  [word('und'), 'and'],
]

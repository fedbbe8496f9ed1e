import type { Case } from './everyday.ts'

export const markup: readonly Case[] = [
  // Links, marks, code
  {
    name: 'one makes a link of a word, one rewords around it',
    base: 'See the manual first\n',
    one: 'See the [manual](https://docs.example/start) first\n',
    other: 'Read the manual first\n',
    is: ['Read the [manual](https://docs.example/start) first\n'],
  },
  {
    name: 'both give the link another address',
    base: 'See [manual](https://a.example/1)\n',
    one: 'See [manual](https://a.example/2)\n',
    other: 'See [manual](https://a.example/3)\n',
    is: [
      'See [manual](https://a.example/2)\nSee [manual](https://a.example/3)\n',
      'See [manual](https://a.example/3)\nSee [manual](https://a.example/2)\n',
    ],
  },
  {
    name: 'one gives the link another address, one another label',
    base: 'See [docs](http://old.example/x).\n',
    one: 'See [the docs](http://old.example/x).\n',
    other: 'See [docs](https://manual.test/start).\n',
    is: ['See [the docs](https://manual.test/start).\n'],
  },
  {
    name: 'one puts another link in the place of one, one comments on the old link',
    base: '- [Maps](http://old.example/x)\n',
    one: '- [Maps](http://old.example/x) is slow\n',
    other: '- [Trains](https://rail.test/start)\n',
    is: [
      '- [Maps](http://old.example/x) is slow\n- [Trains](https://rail.test/start)\n',
      '- [Trains](https://rail.test/start)\n- [Maps](http://old.example/x) is slow\n',
    ],
  },
  ...['See [[Q3]].', 'As said[^1].', 'Run `ls`.', 'That is 5 %.', 'We fixed it.'].map((first) => ({
    name: `a conflict does not double the sentence before it: ${first}`,
    base: `${first} Meet on Monday.\n`,
    one: `${first} Meet on Friday.\n`,
    other: `${first} Meet on Thursday evening.\n`,
    is: [
      `${first} Meet on Friday. Meet on Thursday evening.\n`,
      `${first} Meet on Thursday evening. Meet on Friday.\n`,
    ],
  })),
  {
    name: 'one rewords an item, one adds the new wording as an item',
    base: '- milk\n- bread\n',
    one: '- oat milk\n- bread\n',
    other: '- milk\n- bread\n- oat milk\n',
    is: ['- oat milk\n- bread\n'],
  },
  {
    name: 'one ticks a task, one adds it once more',
    base: '- [ ] milk\n- [ ] bread\n',
    one: '- [x] milk\n- [ ] bread\n',
    other: '- [ ] milk\n- [ ] bread\n- [ ] milk\n',
    is: ['- [x] milk\n- [ ] bread\n- [ ] milk\n'],
  },
  {
    name: 'one deletes a section, one adds another section after it',
    base: '# Monday\nRun far\n\n# Friday\nSwim\n',
    one: '# Friday\nSwim\n',
    other: '# Monday\nRun far\n\n# Tuesday\nRead\n\n# Friday\nSwim\n',
    is: ['# Tuesday\nRead\n\n# Friday\nSwim\n'],
  },
  {
    name: 'one deletes a section, one adds a subsection to it',
    base: '# Monday\nRun far\n\n# Friday\nSwim\n',
    one: '# Friday\nSwim\n',
    other: '# Monday\nRun far\n\n## Evening\nRead\n\n# Friday\nSwim\n',
    is: ['# Monday\n\n## Evening\nRead\n\n# Friday\nSwim\n'],
  },
  {
    name: 'a row of dots does not outweigh the words beside it',
    base: `Intro ${'.'.repeat(60)} 3\n`,
    one: `Intro ${'.'.repeat(64)} 3\n`,
    other: `Intro ${'.'.repeat(60)} 4\n`,
    is: [`Intro ${'.'.repeat(64)} 4\n`],
  },
  {
    name: 'one makes a word bold, one puts another in its place',
    base: 'a big day\n',
    one: 'a **big** day\n',
    other: 'a great day\n',
    is: ['a **great** day\n'],
  },
  {
    name: 'one makes a word bold, one takes it out',
    base: 'a big day\n',
    one: 'a **big** day\n',
    other: 'a day\n',
    is: ['a **big** day\n'],
  },
  {
    name: 'each changes another line of code',
    base: 'Run:\n\n```sh\nnpm install\nnpm test\n```\n',
    one: 'Run:\n\n```sh\nnpm ci\nnpm test\n```\n',
    other: 'Run:\n\n```sh\nnpm install\nnpm run check\n```\n',
    is: ['Run:\n\n```sh\nnpm ci\nnpm run check\n```\n'],
  },
  {
    name: 'one deletes a code block, one changes a line in it',
    base: 'Run:\n\n```sh\nnpm install\nnpm test\n```\n\nDone.\n',
    one: 'Run:\n\nDone.\n',
    other: 'Run:\n\n```sh\nnpm install\nnpm start\n```\n\nDone.\n',
    is: ['Run:\n\n```sh\nnpm install\nnpm start\n```\n\nDone.\n'],
  },
  {
    name: 'each adds a line to a code block',
    base: '```\na = 1\n```\n',
    one: '```\na = 1\nb = 2\n```\n',
    other: '```\na = 1\nc = 3\n```\n',
    is: ['```\na = 1\nb = 2\nc = 3\n```\n', '```\na = 1\nc = 3\nb = 2\n```\n'],
  },
  // Front matter
  {
    name: 'both set the same key to other values',
    base: '---\ntitle: Trip\ndue: 2026-01-05\n---\nText\n',
    one: '---\ntitle: Trip\ndue: 2026-02-05\n---\nText\n',
    other: '---\ntitle: Trip\ndue: 2026-03-05\n---\nText\n',
    is: [
      '---\ntitle: Trip\ndue: 2026-02-05\n---\nText\n',
      '---\ntitle: Trip\ndue: 2026-03-05\n---\nText\n',
    ],
  },
  {
    name: 'both add the same key with other values',
    base: '---\ntitle: Trip\n---\nText\n',
    one: '---\ntitle: Trip\nstatus: draft\n---\nText\n',
    other: '---\ntitle: Trip\nstatus: done\n---\nText\n',
    is: [
      '---\ntitle: Trip\nstatus: draft\n---\nText\n',
      '---\ntitle: Trip\nstatus: done\n---\nText\n',
    ],
  },
  {
    name: 'each adds another key',
    base: '---\ntitle: Trip\n---\nText\n',
    one: '---\ntitle: Trip\nstatus: draft\n---\nText\n',
    other: '---\ntitle: Trip\nauthor: Ann\n---\nText\n',
    is: [
      '---\ntitle: Trip\nstatus: draft\nauthor: Ann\n---\nText\n',
      '---\ntitle: Trip\nauthor: Ann\nstatus: draft\n---\nText\n',
    ],
  },
  {
    name: 'each adds a tag in front matter',
    base: '---\ntags: [home]\n---\nText\n',
    one: '---\ntags: [home, garden]\n---\nText\n',
    other: '---\ntags: [home, kitchen]\n---\nText\n',
    is: [
      '---\ntags: [home, garden, kitchen]\n---\nText\n',
      '---\ntags: [home, kitchen, garden]\n---\nText\n',
    ],
  },
  {
    name: 'both give a note front matter',
    base: 'Text\n',
    one: '---\ntitle: Trip\n---\nText\n',
    other: '---\nauthor: Ann\n---\nText\n',
    is: [
      '---\ntitle: Trip\nauthor: Ann\n---\nText\n',
      '---\nauthor: Ann\ntitle: Trip\n---\nText\n',
    ],
  },
  // Chinese and Japanese
  {
    name: 'each changes another sentence in Chinese',
    base: '今天下雨。我们在家。明天出门。\n',
    one: '今天晴天。我们在家。明天出门。\n',
    other: '今天下雨。我们在家。后天出门。\n',
    is: ['今天晴天。我们在家。后天出门。\n'],
  },
  {
    name: 'each adds a sentence in Japanese',
    base: '雨です。\n',
    one: '雨です。傘を持って。\n',
    other: '雨です。家にいます。\n',
    is: ['雨です。傘を持って。家にいます。\n', '雨です。家にいます。傘を持って。\n'],
  },
  {
    name: 'both set another date in Chinese',
    base: '会议：2026年1月5日\n',
    one: '会议：2026年1月6日\n',
    other: '会议：2026年1月8日\n',
    is: ['会议：2026年1月6日\n会议：2026年1月8日\n', '会议：2026年1月8日\n会议：2026年1月6日\n'],
  },
  {
    name: 'each adds a guest after an ideographic comma',
    base: '客人：小王、小李\n',
    one: '客人：小王、小李、小张\n',
    other: '客人：小王、小李、小陈\n',
    is: ['客人：小王、小李、小张、小陈\n', '客人：小王、小李、小陈、小张\n'],
  },
]

/** The texts of the fixtures' waiting bundle. */
const meeting = 'We meet at the harbor before breakfast tomorrow.'
const noEntry = 'Nothing worth reporting has happened anywhere so far.'

export const trip = {
  meeting,
  laterMeeting: 'Everybody gathers on the beach instead.',
  noEntry,
  plan: `# Trip\n\n${meeting}\n\n- socks\n- socks\n\n${noEntry}\n`,
  /** Each replaces enough of the one before it to start a version. */
  entries: [
    'Our ferry was late again.',
    'Somebody’s kitten wandered across this keyboard.',
    'It rained all day in the old town.',
  ],
  canvas: JSON.stringify({
    nodes: [{ id: 'a', type: 'text', text: 'Harbor', x: 0, y: 0, width: 200, height: 60 }],
    edges: [],
  }),
}

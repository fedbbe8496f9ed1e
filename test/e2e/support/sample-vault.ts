/** A small vault as Obsidian keeps it, with links in properties, in lists and to notes that do not exist. */
export const sampleVault = {
  'Notes/Why walking helps me think.md': [
    '---',
    'categories:',
    '  - "[[Essays]]"',
    'status: "[[Published]]"',
    '---',
    'An idea that came up with [[Walking club]] on the way to [[Kyoto]].',
    '',
    '- [[Take the long way]]',
    '- [[Plain paper]]',
    '',
  ].join('\n'),
  'Notes/Plain paper.md': 'No lines, no squares.\n',
  'Categories/Essays.md': '---\ntags:\n  - categories\n---\nLonger pieces.\n',
  'Categories/Movies.md': '---\ntags:\n  - categories\n---\nWhat to watch.\n',
  'References/Walking club.md': '---\nmeets: Sunday\n---\nThe Walking club meets at the bridge.\n',
  'References/Lighthouse trail.md': 'Nine kilometers along the cliffs.\n',
  'References/Kyoto.md':
    '---\ncoordinates: [35.02, 135.76]\n---\nTemples, and a path by the canal.\n',
  'References/Metropolis.md': '---\ncategories:\n  - "[[Movies]]"\nyear: 1927\n---\nSilent.\n',
  'Recipes/Plum tart.md':
    '## Ingredients\n\n- plums\n- butter\n\n## Directions\n\nBake until brown.\n',
}

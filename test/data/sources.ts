/** The public repositories whose files tests read. */
export interface DataSource {
  readonly url: string
  readonly commit: string
  /** For each folder of the test data, its path in the repository; '' is the whole repository. */
  readonly folders: Readonly<Record<string, string>>
}

export const sources: readonly DataSource[] = [
  {
    url: 'https://github.com/etcd-io/raft.git',
    commit: 'cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2',
    folders: {
      'raft/interaction': 'testdata',
      'raft/quorum': 'quorum/testdata',
      'raft/confchange': 'confchange/testdata',
    },
  },
  {
    url: 'https://github.com/kepano/kepano-obsidian.git',
    commit: '473697347a0eaac790a6596229c741b3915f3b77',
    folders: { 'import/obsidian/kepano': '' },
  },
  {
    url: 'https://github.com/kepano/defuddle.git',
    commit: '6de16345bbc822e69397bd6a126861bad9ff469f',
    folders: {
      'clip/defuddle/fixtures': 'tests/fixtures',
      'clip/defuddle/expected': 'tests/expected',
    },
  },
  {
    url: 'https://github.com/mozilla/readability.git',
    commit: 'ab4027a8b37669745016869a37a504727992b2ba',
    folders: { 'clip/readability': 'test/test-pages' },
  },
]

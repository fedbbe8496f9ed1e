export type SettingsPage =
  | 'appearance'
  | 'editor'
  | 'language'
  | 'shortcuts'
  | 'backups'
  | 'mirror'
  | 'desktop'

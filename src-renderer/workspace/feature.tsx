import type { Extension } from '@codemirror/state'
import type { LucideIcon } from 'lucide-react'
import type { ComponentType, ReactNode } from 'react'
import type { DataKind } from '../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { Outcome } from '../../src-shared/basics/outcome.ts'
import type { CallError } from '../../src-shared/i18n/fields.ts'
import type { ManualSection } from '../../src-shared/i18n/manual-sections.ts'
import type { AssistantConnection } from '../../src-shared/ipc/assistants.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import type { VaultSetting } from '../../src-shared/ipc/periodic.ts'
import type { CommandTable } from '../commands/commands.ts'
import type { NoteSession } from '../session/session.ts'
import { createService, type Provider } from '../ui/service.ts'
import type { NotePage, Page } from './tabs.ts'

/** What a feature adds to the window. Features know each other only through these extension points, and through commands. */
export interface Feature {
  /** Commands that need the feature's own state. Others are in files named `*.commands.tsx`, which need no listing. */
  readonly commands?: CommandTable
  /** The content of each kind of tab. */
  readonly pages?: { readonly [Kind in Page['kind']]?: ComponentType<PageProps> }
  readonly editor?: Extension
  readonly slots?: { readonly [Name in keyof Slots]?: ComponentType<Slots[Name]> }
  readonly settings?: readonly SettingsPage[]
  /** The feature's own state, for its components. */
  readonly providers?: readonly Provider[]
  /** Called once, when the stored tabs are open. */
  start?(): void
  /** Loads what the first render has to show. */
  prepare?(): Promise<void>
}

export interface PageProps {
  readonly page: Page
  /** Layout buttons shown before the title. */
  readonly before: ReactNode
}

export interface SettingsPage {
  /** Opens Settings at this page. */
  readonly command: CommandId
  readonly title: string
  readonly icon: LucideIcon
  /** Where the manual explains it. */
  readonly section: ManualSection
  readonly Content: ComponentType
}

export interface DataNoteProps {
  readonly kind: DataKind
  /** It has its text. */
  readonly session: NoteSession
  readonly page: NotePage
  readonly isWritable: boolean
}

export interface DataVersionProps {
  readonly kind: DataKind
  readonly note: NoteId
  readonly text: string
}

/** The steps that make the keys of an encrypted collection: a passphrase, and a recovery code that is typed back. */
export interface KeyStepsProps {
  prepare(passphrase: string): Promise<Outcome<{ readonly recoveryCode: string }, CallError>>
  confirm(recoveryCode: string): Promise<Outcome<unknown, CallError>>
  readonly confirmLabel: string
  /** False: it is a new one, which has no mirror, backups or other devices. */
  readonly isThisCollection: boolean
  /** Says what follows the last step. */
  readonly children: ReactNode
  /** False: the user has canceled. */
  onEnd(isDone: boolean): Promise<void>
}

/** The places for components, with their props. */
interface Slots {
  /** Always mounted: dialogs that follow a feature's state, and hidden inputs. */
  readonly window: object
  /** On a phone, in place of the group's status. */
  readonly belowList: object
  /** In the version history. */
  readonly aboveVersions: object
  /** In place of the text of a note that is a drawing. */
  readonly drawing: { readonly session: NoteSession; readonly isWritable: boolean }
  /** In place of the text of a canvas or a view spec, and of a former version of it. */
  readonly dataNote: DataNoteProps
  readonly dataVersion: DataVersionProps
  readonly besideText: object
  readonly belowText: { readonly note: NoteSummary }
  readonly footerStart: { readonly note: Pick<NoteSummary, 'id' | 'trashed'> }
  readonly footerEnd: object
  readonly belowFooter: object
  /** In the report of an import. `into`: the notebook that it went into, or "". */
  readonly vaultOffer: { readonly vault: VaultSetting; readonly into: string }
  /** There too, for a folder of Markdown. `isWanted`: the user has asked to keep using it. */
  readonly folderOffer: { readonly folder: string; readonly isWanted: boolean }
  /** There too, if the vault has a folder for new attachments. */
  readonly attachmentFolderOffer: { readonly folder: string }
  /** The dialog that Activity opens for an assistant's changes. */
  readonly assistantChanges: {
    readonly connection: AssistantConnection
    readonly onClose: () => void
  }
  /** In the dialog that restores a backup. */
  readonly keySteps: KeyStepsProps
  /** The end of the Editor page in Settings. `onLeave` closes Settings, to show a note. */
  readonly editorSettings: { readonly onLeave: () => void }
}

export const [useFeatures, provideFeatures] = createService<readonly Feature[]>()

/** Renders the components that the features contribute to this slot, in feature order. */
export function Slot<Name extends keyof Slots>({
  name,
  ...props
}: { readonly name: Name } & Slots[Name]) {
  return useFeatures().map(({ slots }, key) => {
    const Part = slots?.[name] as ComponentType<object> | undefined
    // biome-ignore lint/suspicious/noArrayIndexKey: the list of features never changes.
    return Part === undefined ? null : <Part key={key} {...props} />
  })
}

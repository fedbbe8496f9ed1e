import type { PresenceStore } from '../notes/session/presence-store.ts'
import { Dialog } from '../ui/dialog.tsx'
import { first } from '../ui/first-focus.ts'
import { type Store, useStore } from '../ui/store.ts'
import type { Appearance, Looks } from './appearance.ts'
import './appearance-dialog.css'

const themes: readonly (readonly [Appearance['theme'], string])[] = [
  ['system', 'As the system'],
  ['light', 'Light'],
  ['dark', 'Dark'],
]

const faces: readonly (readonly [Appearance['face'], string])[] = [
  ['serif', 'Serif'],
  ['sans', 'Sans'],
  ['mono', 'Typewriter'],
]

const sizes: readonly (readonly [Appearance['size'], string])[] = [
  ['small', 'Small'],
  ['usual', 'Usual'],
  ['large', 'Large'],
  ['larger', 'Larger'],
]

/** One switch for both directions: a device that does not share its presence does not see that of others. */
const sharing: readonly (readonly ['on' | 'off', string])[] = [
  ['on', 'Shown on all devices'],
  ['off', 'Not told, not shown'],
]

const keyChoices: readonly (readonly ['standard' | 'vim', string])[] = [
  ['standard', 'Standard'],
  ['vim', 'Vim'],
]

export function AppearanceDialog({
  looks,
  usesVimKeys,
  presence,
  onClose,
}: {
  readonly looks: Looks
  readonly usesVimKeys: Store<boolean>
  readonly presence: PresenceStore
  readonly onClose: () => void
}) {
  const { theme, face, size } = useStore(looks)
  const isVim = useStore(usesVimKeys)
  const { on } = useStore(presence)
  return (
    <Dialog title="Appearance" onClose={onClose}>
      <div className="dialog-body looks">
        <Choices
          legend="Colours"
          name="theme"
          choices={themes}
          chosen={theme}
          onChoose={(next) => looks.choose({ theme: next })}
        />
        <Choices
          legend="Reading face"
          name="face"
          choices={faces}
          chosen={face}
          onChoose={(next) => looks.choose({ face: next })}
        />
        <Choices
          legend="Text size"
          name="size"
          choices={sizes}
          chosen={size}
          onChoose={(next) => looks.choose({ size: next })}
        />
        <Choices
          legend="Editing keys"
          name="keys"
          choices={keyChoices}
          chosen={isVim ? 'vim' : 'standard'}
          onChoose={(next) => usesVimKeys.set(next === 'vim')}
        />
        <Choices
          legend="Open notes and cursors"
          name="presence"
          choices={sharing}
          chosen={on ? 'on' : 'off'}
          onChoose={(next) => presence.turn(next === 'on')}
        />
        <p className="looks-sample">
          What one writes down twice, in two places, is written down. The rest is hope.
        </p>
      </div>
    </Dialog>
  )
}

interface ChoicesProps<T extends string> {
  readonly legend: string
  readonly name: string
  readonly choices: readonly (readonly [T, string])[]
  readonly chosen: T
  readonly onChoose: (choice: T) => void
}

function Choices<T extends string>({ legend, name, choices, chosen, onChoose }: ChoicesProps<T>) {
  return (
    <fieldset className="choices">
      <legend>{legend}</legend>
      <div className="choices-line">
        {choices.map(([value, label]) => (
          <label key={value} className={`choice choice-${value}`}>
            <input
              type="radio"
              name={name}
              value={value}
              checked={value === chosen}
              {...(value === chosen && name === 'theme' ? first : {})}
              onChange={() => onChoose(value)}
            />
            <span>{label}</span>
          </label>
        ))}
      </div>
    </fieldset>
  )
}

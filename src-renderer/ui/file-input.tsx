import type { ChangeEvent, ComponentProps } from 'react'

interface FileInputProps extends ComponentProps<'input'> {
  readonly onPick: (files: FileList) => unknown
}

/** A hidden input: a click on it opens the system's file picker. */
export function FileInput({ onPick, ...props }: FileInputProps) {
  const pick = ({ currentTarget }: ChangeEvent<HTMLInputElement>): void => {
    if (currentTarget.files !== null) onPick(currentTarget.files)
    currentTarget.value = ''
  }
  return <input {...props} type="file" hidden multiple onChange={pick} />
}

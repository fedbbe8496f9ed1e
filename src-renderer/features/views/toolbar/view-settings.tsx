import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Layout, ViewOptions } from '../../../../src-shared/ipc/views.ts'
import {
  groupIn,
  idOf,
  setGroup,
  setOption,
} from '../../../../src-shared/views/editing/view-changes.ts'
import { Segments } from '../../../ui/segments.tsx'
import { Field, Select, Setting } from './controls.tsx'
import type { PanelProps } from './panel-props.ts'
import { type Choices, PropertySelect, useChoices } from './property-choices.tsx'

const layouts: Readonly<Record<Layout, string>> = {
  table: t('Table'),
  cards: t('Cards'),
  list: t('List'),
  board: t('Board'),
  calendar: t('Calendar'),
}

/** The layout of a view, that layout's options, and the limit. */
export function ViewSettings(props: PanelProps) {
  const { view, result, actions } = props
  const choices = useChoices(props)
  const set = (key: string, value: unknown) => actions.changeView(setOption(key, value))
  const type = String(view.type ?? 'table')
  const setLayout = (layout: string): void =>
    void actions.changeView((before) => {
      const next = setOption('type', layout)(before)
      if (layout === 'calendar' && !next.startDate && !next.dateProperty)
        return setOption('startDate', likelyDate(choices))(next)
      if (layout !== 'board' || groupIn(next) !== null) return next
      return setGroup({ id: 'note.status', direction: 'ASC' })(next)
    })
  const setLimit = (text: string): void => {
    const limit = Math.floor(Number(text))
    set('limit', Number.isSafeInteger(limit) && limit > 0 ? limit : undefined)
  }
  const shared = result === null ? null : { options: result.options, view, choices, set }
  return (
    <>
      <Setting label={t('Layout')}>
        <Segments<string> label={t('Layout')} options={layouts} value={type} onChange={setLayout} />
      </Setting>
      {type === 'board' ? (
        <Setting label={t('Group by')}>
          <PropertySelect
            label={t('Group by')}
            choices={choices}
            value={groupIn(view)?.id ?? ''}
            first={{ id: '', title: t('No grouping') }}
            onChange={(id) => actions.groupBy(id || null)}
          />
        </Setting>
      ) : null}
      {shared === null ? null : result?.layout === 'calendar' ? (
        <DateSettings {...props} />
      ) : type === 'list' ? (
        <ListOptions {...shared} />
      ) : type === 'cards' || type === 'board' ? (
        <CardOptions {...shared} />
      ) : (
        <TableOptions {...shared} />
      )}
      <Setting label={t('Limit')}>
        <Field
          label={t('Limit')}
          type="number"
          min={1}
          placeholder={t('No limit')}
          value={String(view.limit ?? '')}
          onCommit={setLimit}
        />
      </Setting>
    </>
  )
}

/** The property with dates that most notes have. */
function likelyDate({ all }: Choices): string {
  const dated = all.find(({ id, type }) => id.startsWith('note.') && type.startsWith('date'))
  return dated?.id ?? 'note.date'
}

/** The properties that place a calendar's cards. */
export function DateSettings(props: PanelProps) {
  const { view, actions } = props
  const choices = useChoices(props)
  const setting = (key: string) => (id: string) =>
    actions.changeView(setOption(key, id || undefined))
  return (
    <>
      <Setting label={t('Date')}>
        <PropertySelect
          label={t('Date')}
          choices={choices}
          value={idOf(view.startDate || view.dateProperty || 'date')}
          onChange={setting('startDate')}
        />
      </Setting>
      <Setting label={t('End date')}>
        <PropertySelect
          label={t('End date')}
          choices={choices}
          value={view.endDate ? idOf(view.endDate) : ''}
          first={{ id: '', title: t('No end date') }}
          onChange={setting('endDate')}
        />
      </Setting>
    </>
  )
}

interface OptionsProps extends Pick<PanelProps, 'view'> {
  /** They hold the defaults, but lag behind the view's own data. */
  readonly options: ViewOptions
  readonly choices: Choices
  readonly set: (key: string, value: unknown) => void
}

interface OptionSelectProps extends OptionsProps {
  readonly name: 'rowHeight' | 'imageFit' | 'markers'
  readonly label: string
  readonly values: Readonly<Record<string, string>>
}

function OptionSelect({ name, label, values, view, options, set }: OptionSelectProps) {
  const value = Object.keys(values).find((each) => each === view[name]) ?? options[name]
  return (
    <Setting label={label}>
      <Select label={label} options={values} value={value} onChange={(next) => set(name, next)} />
    </Setting>
  )
}

function TableOptions(props: OptionsProps) {
  const values = { short: t('Short'), medium: t('Medium'), tall: t('Tall'), extra: t('Extra tall') }
  return <OptionSelect {...props} name="rowHeight" label={t('Row height')} values={values} />
}

function ImageOption({ view, choices, set }: Omit<OptionsProps, 'options'>) {
  return (
    <Setting label={t('Image')}>
      <PropertySelect
        label={t('Image')}
        choices={choices}
        value={view.image ? idOf(view.image) : ''}
        first={{ id: '', title: t('No image') }}
        onChange={(id) => set('image', id || undefined)}
      />
    </Setting>
  )
}

/** The one setting that a new view of cards asks for. */
export function ImageSetting(props: PanelProps) {
  const set = (key: string, value: unknown) => props.actions.changeView(setOption(key, value))
  return <ImageOption view={props.view} choices={useChoices(props)} set={set} />
}

function CardOptions(props: OptionsProps) {
  const { view, options, set } = props
  const slider = (
    name: 'cardSize' | 'imageAspectRatio',
    label: string,
    min: number,
    max: number,
    step: number,
  ) => (
    <Setting label={label}>
      <Field
        className="base-slider"
        label={label}
        type="range"
        min={min}
        max={max}
        step={step}
        value={String(typeof view[name] === 'number' ? view[name] : options[name])}
        onCommit={(text) => set(name, Number(text))}
      />
    </Setting>
  )
  return (
    <>
      {slider('cardSize', t('Card size'), 100, 500, 10)}
      <ImageOption {...props} />
      {!view.image ? null : (
        <>
          <OptionSelect
            {...props}
            name="imageFit"
            label={t('Image fit')}
            values={{ cover: t('Fill the card'), contain: t('Show the whole image') }}
          />
          {slider('imageAspectRatio', t('Image height'), 0.25, 2.5, 0.05)}
        </>
      )}
    </>
  )
}

function ListOptions(props: OptionsProps) {
  const { view, options, set } = props
  const values = { bullet: t('Bullets'), number: t('Numbers'), none: t('No markers') }
  const isIndented =
    typeof view.indentProperties === 'boolean' ? view.indentProperties : options.indentProperties
  return (
    <>
      <OptionSelect {...props} name="markers" label={t('Markers')} values={values} />
      <Setting label={t('Indent properties')}>
        <input
          type="checkbox"
          aria-label={t('Indent properties')}
          checked={isIndented}
          onChange={({ target }) => set('indentProperties', target.checked)}
        />
      </Setting>
      {isIndented ? null : (
        <Setting label={t('Separator')}>
          <Field
            label={t('Separator')}
            placeholder={options.separator}
            value={String(view.separator ?? '')}
            onCommit={(text) => set('separator', text || undefined)}
          />
        </Setting>
      )}
    </>
  )
}

declare module '@mozilla/readability/JSDOMParser.js' {
  export default class XmlParser {
    /** A document that only Readability uses. */
    parse(xml: string, address: string): never
  }
}

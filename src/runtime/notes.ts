// What is found out about an object, kept for as long as that lives. A `WeakMap` of a module would do, but V8 keeps its values
// alive until the next full collection, and with them whole trials: docs/ARCHITECTURE.md, Memory. So the object carries its notes
// itself, in a private field, which neither a copy nor a comparison sees.

export interface Notes<Subject extends object, Note> {
  get(subject: Subject): Note | undefined
  set(subject: Subject, note: Note): void
}

/** What a constructor returns is what its subclasses put their fields on. */
const Itself = function (subject: object): object {
  return subject
} as unknown as new (subject: object) => object

/** For a constant of a module: a note stays on its subject even when nobody can ask for it any more. */
export function notes<Subject extends object, Note>(): Notes<Subject, Note> {
  return class Noted extends Itself {
    #note: Note | undefined

    static get(subject: Subject): Note | undefined {
      return #note in subject ? subject.#note : undefined
    }

    /** A frozen object goes without: not every engine lets it have a new field. */
    static set(subject: Subject, note: Note): void {
      if (#note in subject) subject.#note = note
      else if (Object.isExtensible(subject)) new Noted(subject).#note = note
    }
  }
}

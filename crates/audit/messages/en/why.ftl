# `usher audit why`.

//! Lists by pages, in the order of ids: what comes meanwhile moves nothing between them.

/// Which page of a list is asked for.
#[derive(Debug, Clone, Copy)]
pub struct Paging<Id> {
    /// Behind this one; none: the first page.
    pub behind: Option<Id>,
    /// So many at most.
    pub limit: usize,
}

/// A page of a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Page<T> {
    /// By id.
    pub rows: Vec<T>,
    /// How many the whole list has. Counted for the first page alone.
    pub total: Option<u64>,
}

impl<Id> Paging<Id> {
    /// The first `limit`.
    pub fn first(limit: usize) -> Self {
        Self { behind: None, limit }
    }
}

impl<Id: Ord + Copy> Paging<Id> {
    /// This page of `all`, which come in any order. Never more than two pages are kept.
    pub(crate) fn select_page<T>(self, all: impl Iterator<Item = T>, id: impl Fn(&T) -> Id) -> Page<T> {
        let (mut rows, mut total, mut beyond) = (Vec::new(), 0, None);
        for row in all.filter(|row| self.behind.is_none_or(|last| id(row) > last)) {
            total += 1;
            if beyond.is_none_or(|beyond| id(&row) < beyond) {
                rows.push(row);
            }
            if rows.len() > 2 * self.limit {
                beyond = Some(id(rows.select_nth_unstable_by_key(self.limit, &id).1));
                rows.truncate(self.limit);
            }
        }
        rows.sort_unstable_by_key(id);
        rows.truncate(self.limit);
        Page { rows, total: self.behind.is_none().then_some(total) }
    }
}

impl<T: Clone> Page<&T> {
    pub(crate) fn cloned(self) -> Page<T> {
        Page { rows: self.rows.into_iter().cloned().collect(), total: self.total }
    }
}

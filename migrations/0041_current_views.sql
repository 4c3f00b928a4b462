-- Marks the superseded analytics views, and says which views leave out the box office. The manual's list of SQL views
-- recognises a superseded view by the first word of its comment.

SET LOCAL lock_timeout = '5s';

COMMENT ON VIEW analytics.booked_seats_v1 IS 'Superseded by booked_seats_v3. Every seat that was booked, including cancelled ones. A moved booking has only its new seats. sum(paid - refunded) includes amounts that were never collected.';
COMMENT ON VIEW analytics.booked_seats_v2 IS 'Superseded by booked_seats_v3, which has the same rows and adds the film.';
COMMENT ON VIEW analytics.evenings_v1 IS 'Superseded by showings_v2 for seats, and by funnel_v1 and visitors_v1 for the queue. One row per opening. It leaves out the box office, whose sales count as unsold seats.';
COMMENT ON VIEW analytics.holds_v1 IS 'Superseded by holds_v2, except for the counts of swaps and extensions. Every hold, how it ended and how long it lasted.';
COMMENT ON VIEW analytics.refunds_v1 IS 'Superseded by refunds_v2, which has the same rows and adds where the payment was made.';
COMMENT ON VIEW analytics.sales_v1 IS 'Superseded by booked_seats_v3. Seats sold, by showing and category of its latest plan. It leaves out the box office, and its revenue includes amounts that were never collected.';
COMMENT ON VIEW analytics.sell_through_v2 IS 'Superseded by booked_seats_v3 for categories, and by sell_through_v1 for whole showings. Sales by category, with a row for each minute that had a booking or cancellation. It leaves out the box office.';
COMMENT ON VIEW analytics.showings_v1 IS 'Superseded by showings_v2, which has the same rows and more columns. The column sold leaves out the box office: add house_booked.';

COMMENT ON VIEW analytics.booked_seats_v3 IS 'Every seat that was booked, by any seller including the box office. Take revenue from this view: it is paid_online + collected + due of the seats without cancelled_at, but due counts only until ends_at. After that, it was never collected.';
COMMENT ON VIEW analytics.bookings_v1 IS 'Every booking, including cancelled ones and those of the box office, with its current seats and how many of its guests came. Its amounts are not revenue, because they include what was never collected.';
COMMENT ON VIEW analytics.freshness_v1 IS 'How current visitors_v1, bookings_v1, refunds_v2, check_ins_v1 and showings_v2 are. They combine three projections, so their rows may be incomplete until behind is 0.';
COMMENT ON VIEW analytics.funnel_v1 IS 'How many visitors of each opening reached each stage. A visitor counts once in every stage that they reached, also after changing devices. It leaves out the box office and sales channels.';
COMMENT ON VIEW analytics.holds_v2 IS 'Every hold, including those of the box office, with its seats, its outcome, and later cancellations and refunds.';
COMMENT ON VIEW analytics.refunds_v2 IS 'Every refund: for cancelled seats that were paid for, or for a payment that booked nothing. Those without paid_at are still owed.';
COMMENT ON VIEW analytics.sell_through_v1 IS 'Each showing''s sales over time, including the box office, with a row for each minute that had a change.';
COMMENT ON VIEW analytics.showings_v2 IS 'Every showing as it is now, with its hall, capacity and attendance. Each seat is in exactly one of blocked, withheld, free, held, sold and house_booked. The column sold leaves out the box office: add house_booked.';
COMMENT ON VIEW analytics.till_v1 IS 'The money taken and paid out on each business day, including the box office. A day that is over never changes. It is not revenue, because it includes refunds that are still owed, and lacks payments that are still due.';
COMMENT ON VIEW analytics.visitors_v1 IS 'Every visitor: how far they got, and what became of them. A visitor who changed devices counts once. It leaves out the box office and sales channels.';
COMMENT ON VIEW analytics.wanted_v1 IS 'Demand for each seat: how often it was held and refused, and how soon it was taken. The column holds leaves out the box office.';

COMMENT ON COLUMN analytics.bookings_v1.amount IS 'The price of its current seats, paid or not, in the currency''s smallest unit. For revenue, use booked_seats_v3.';
COMMENT ON COLUMN analytics.sales_v1.revenue IS 'Not the whole revenue: it leaves out box office sales, and includes amounts that were never collected. Use booked_seats_v3. In the currency''s smallest unit.';
COMMENT ON COLUMN analytics.showings_v1.house_booked IS 'Seats that the box office has booked.';
COMMENT ON COLUMN analytics.showings_v2.house_booked IS 'Seats that the box office has booked.';

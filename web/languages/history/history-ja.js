// The Japanese messages of a queue ticket's history.

export const historyMessages = {
  why: "履歴",
  title: "あなたの順番の記録",
  close: "閉じる",
  loading: "少しお待ちください…",
  unavailable: "今は記録を読み込めません。順番は残っています。少し後でもう一度お試しください。",
  notYet: (serving, own) =>
    `まだ呼ばれていません。最後に呼ばれた番号は${serving}、あなたの番号は${own}です。前の番号で待っている方より先に呼ばれる人はいません。`,
  receipt: {
    checked:
      "署名付きの順番の控えをこの端末に保存しています。署名は正しいものです。後で記録が変えられたとき、誰でもこの控えで示せます。",
    unchecked: "署名付きの順番の控えをこの端末に保存しています。このブラウザーでは署名を確認できません。",
    broken: "順番の控えの署名が正しくありません。保存して、主催者にお知らせください。",
  },
  noReceipt: "番号が決まると、まもなく署名付きの控えがここに保存されます。",
  save: "控えを保存",
  events: {
    VisitorJoined: ({ number }) =>
      number ? `${number}番で列に並びました。` : "待合室に入りました。早く来ても有利にはなりません。",
    TicketMoved: ({ state }) => (state === "left" ? null : "別の端末で、同じ順番のまま続けました。"),
    DrawHeld: ({ number, of }) => number && `抽選で${of}人中${number}番になりました。`,
    OpeningOpened: () => "販売が始まりました。",
    OpeningPaused: () => "主催者が一時停止しました。その間は誰も呼ばれていません。",
    OpeningResumed: () => "再開しました。",
    OpeningDrained: () => "列の受付が終わりました。",
    OpeningClosed: () => "販売が終わりました。",
    VisitorsWentAway: () =>
      "劇場の空席を待っていたか、このページから長く応答がなかったため、順番を飛ばしました。場所は残しました。",
    VisitorsReturned: () => "元の順番に戻りました。",
    VisitorsAdmitted: ({ until }) =>
      `あなたの番になり、${until}まで入場できました。前の番号で待っていた方は、先に呼ばれています。`,
    AdmissionsExpired: ({ state }) =>
      state === "spent"
        ? "今回も時間内に入場しなかったため、順番は終わりました。"
        : "時間内に入場しませんでした。戻るまで順番を残しました。",
    VisitorEntered: ({ until }) => `座席を選ぶために入場しました（${until}まで）。`,
    VisitsEnded: ({ state }) => (state === "done" ? "入場を終えました。" : "座席を選ぶ時間が終わりました。"),
    VisitorsRequeued: () => "ほかの座席を待つため、元の順番に戻りました。",
    TicketsAbandoned: () => "長く不在だったため、同じネットワークの別の方が並べるよう順番が終了しました。",
    VenueWaitStarted: ({ venue, count }) => `${venue}の空席待ち（${count}席）を始めました。`,
    VenueWaitStopped: () => "劇場の空席待ちをやめました。",
    VisitorsCalled: ({ until, count }) => `${count}席を確保してお呼びしました。入場期限は${until}でした。`,
    CallsEnded: ({ outcome }) =>
      ({
        declined: "席を見送り、待ち続けました。",
        withdrawn: "席が販売できなくなり、待ち続けました。",
        missed: "席の確保が解除され、空席待ちが終了しました。",
      })[outcome],
    VisitorWaitlisted: () => "キャンセル待ちに登録しました。",
    TicketsRemoved: ({ reason }) => `主催者により列から外されました。理由：${reason}`,
    VisitorLeft: () => "列から出ました。",
    SeatsHeld: ({ seats, until }) => `${seats}を${until}まで確保しました。`,
    HoldSwapped: ({ seats }) => `座席または券種を変更しました：${seats}`,
    HoldExtended: ({ until }) => `支払いの時間が${until}まで延びました。`,
    PaymentStarted: () => "支払いを始めました。",
    PaymentEnded: () => "支払いは行われませんでした。",
    HoldReleased: ({ seats }) => `${seats}を解放しました。`,
    HoldsExpired: ({ seats }) => `支払いの時間が終わり、${seats}はまた空席になりました。`,
    BookingConfirmed: ({ seats, reference }) =>
      `${seats}を予約しました。${reference && `予約番号は${reference}です。`}`,
    BookingMoved: ({ seats }) => `座席が${seats}に変更されました。`,
    CheckedIn: () => "入場が確認されました。",
    CheckInUndone: () => "スタッフが入場記録を取り消しました。",
    CodeReplaced: () => "入場コードと予約番号が再発行されました。以前のものは使えません。",
    BookingPaid: () => "会場でのお支払いが完了しました。",
    RefundPaid: () => "返金が完了しました。",
    RefundFailed: () => "返金できませんでした。窓口から返金します。",
    BookingCancelled: ({ seats }) => `${seats}の予約がキャンセルされました。`,
    BookingExchanged: () => "窓口で予約が交換されました。",
    RefundDue: () => "支払いが予約につながらなかったため、返金されます。",
  },
};
